package io.hotpair.engine.backup;

import io.hotpair.engine.config.SystemSettings.Link;
import java.util.Locale;

/** The warnings about links that a restore may leave stopped. */
final class LinkWarnings {
  private LinkWarnings() {}

  static String fromRestored(Link link) {
    return format(
        "If '%s' has applied outputs that '%s' published after the restore point, their effects"
            + " remain, and the link %s stops with LINK_STOPPED. Then %s",
        link.to(), link.from(), name(link), resume(link));
  }

  static String intoRestored(Link link) {
    return format(
        "The link %s continues from the restored position, and delivers the later outputs again."
            + " If '%s' has deleted or lost those outputs, the link stops with LINK_STOPPED, unless it had applied"
            + " no output at the restore point: it then SKIPS deleted outputs. If it stops, %s",
        name(link), link.from(), resume(link));
  }

  static String stillDiverged(Link link) {
    return format(
        "'%s' has applied outputs that '%s' has lost. The link %s stops with LINK_STOPPED, as in the original system. After"
            + " the start, %s",
        link.to(), link.from(), name(link), resume(link));
  }

  static String outputsDeleted(Link link, long next) {
    return format(
        "'%s' needs the outputs from number %d on, but the backup of '%s' starts with later ones."
            + " The link %s stops with LINK_STOPPED. After the start, %s",
        link.to(), next, link.from(), name(link), resume(link));
  }

  private static String name(Link link) {
    return link.source() + " -> " + link.to();
  }

  private static String resume(Link link) {
    return "run 'hotpair resume "
        + link.source()
        + " --system FILE --component "
        + link.to()
        + " --host HOST' on the host of its primary.";
  }

  private static String format(String template, Object... values) {
    return String.format(Locale.ROOT, template, values);
  }
}
