package com.example.helpdesk;

import io.hotpair.engine.service.OperationGenerator;
import java.util.random.RandomGenerator;
import org.agrona.MutableDirectBuffer;

/** Generates the commands of {@link HelpDesk}, including invalid ones. */
public final class Requests implements OperationGenerator {
  @Override
  public int next(RandomGenerator random, MutableDirectBuffer operation) {
    return operation.putStringWithoutLengthUtf8(0, command(random));
  }

  private static String command(RandomGenerator random) {
    int draw = random.nextInt(200);
    if (draw == 0) {
      return "list";
    }
    if (draw < 40) {
      return "open Drucker läuft nicht" + "!".repeat(random.nextInt(200));
    }
    if (draw < 45) {
      return "show everything";
    }
    return (draw < 55 ? "close " : "show ") + random.nextInt(2000);
  }
}
