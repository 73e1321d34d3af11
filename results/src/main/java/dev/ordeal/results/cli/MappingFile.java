package dev.ordeal.results.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Saves the options that say how to read a history, as an argument file of the command line. */
final class MappingFile {
  private static final Set<String> OPTIONS =
      Set.of(
          "--format",
          "--order",
          "--failed-cas-answers",
          "--field",
          "--ignore-field",
          "--type",
          "--rename",
          "--ignore",
          "--initial");

  private MappingFile() {}

  static void write(Path file, ParseResult given) {
    var lines = new ArrayList<String>();
    for (OptionSpec option : given.matchedOptionsSet()) {
      String name = option.longestName();
      for (String value :
          OPTIONS.contains(name) ? option.originalStringValues() : List.<String>of()) {
        lines.add(option.arity().max() == 0 ? name : name + " " + quoted(value));
      }
    }
    try {
      Files.write(file, lines);
    } catch (IOException e) {
      throw new UncheckedIOException("the mapping cannot be written: " + e, e);
    }
  }

  private static String quoted(String value) {
    return value.matches("[\\w=.,:*-]+")
        ? value
        : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
