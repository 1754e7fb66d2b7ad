package io.hotpair.engine.command;

import io.hotpair.engine.internal.text.Build;
import picocli.CommandLine.IVersionProvider;

/** Supplies the text of {@code --version}. */
public final class BuildVersion implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {"hotpair " + Build.CURRENT};
  }
}
