package io.hotpair.benchmarks;

import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Refuses a list of rates that could also be one number with thousands separators. */
final class RateLists {
  private static final Pattern GROUPED = Pattern.compile("(?<![^,])\\d{1,3},\\d{3}(?![^,])");

  private RateLists() {}

  static void requireUnambiguous(ParseResult parsed) {
    for (CommandLine command : parsed.asCommandLineList()) {
      OptionSpec rate = command.getParseResult().matchedOption("--rate");
      for (String list : rate == null ? List.<String>of() : rate.originalStringValues()) {
        if (GROUPED.matcher(list).find()) {
          throw new ParameterException(
              command,
              "--rate "
                  + list
                  + " is ambiguous, because a comma separates rates. Write each rate without commas, as in --rate 12500, and repeat --rate for several rates below 1000");
        }
      }
    }
  }
}
