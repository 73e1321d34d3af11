package dev.ordeal.results.cli;

import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.ImportOptions.Order;
import dev.ordeal.history.formats.Imported;
import dev.ordeal.results.report.ValueText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments shared by commands that read a history file: the file and how to parse it. */
abstract class FileArgument {
  private static final int NOTE_WIDTH = 400;

  @Spec private @Nullable CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description = "A history file recorded by Ordeal or by another tool.")
  private Path file = Path.of("");

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "The format of FILE: jsonl, notation, edn, jepsen-log or porcupine-kv (default: detected"
              + " from the content).")
  private @Nullable String formatName;

  @Option(
      names = "--order",
      paramLabel = "BY",
      description =
          "How to order the ops of another tool's history: 'lines' (as in the file) or 'times' (by"
              + " timestamp). The default is line order, unless the timestamps or indexes in the"
              + " file decrease.")
  private @Nullable String order;

  @Option(
      names = "--failed-cas-answers",
      description =
          "Treat a failed cas without an error as proof that the register did not hold the expected"
              + " value. By default, such a cas only counts as not executed.")
  private boolean isFailedCasAnswer;

  private List<String> notes = List.of();

  /** Reads the history from the file. */
  History history() {
    if (!Files.exists(file)) {
      throw wrong("no such file: " + file);
    }
    if (Files.isDirectory(file)) {
      throw wrong(file + " is a directory, not a regular file: specify the history file in it");
    }
    ImportOptions options = options();
    try (var in = new BufferedInputStream(Files.newInputStream(file))) {
      Imported imported =
          formatName == null
              ? HistoryFormat.readAny(in, options)
              : format(formatName, format -> true).read(in, options);
      notes = imported.notes();
      return imported.history();
    } catch (MalformedHistoryException e) {
      throw new MalformedHistoryException(file + " cannot be read: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  private ImportOptions options() {
    ImportOptions options = ImportOptions.standard();
    if (isFailedCasAnswer) {
      options = options.withFailedCasAsAnswer();
    }
    if (order == null) {
      return options;
    }
    return switch (order) {
      case "lines" -> options.orderedBy(Order.LINES);
      case "times" -> options.orderedBy(Order.TIMES);
      default -> throw wrong("--order must be lines or times, but was \"" + order + "\"");
    };
  }

  /** Prints the importer's notes on where it reinterpreted the file. */
  void printNotes(PrintWriter to) {
    notes.forEach(note -> to.println("  read as:     " + ValueText.escape(note, NOTE_WIDTH)));
    to.flush();
  }

  /** Returns the format with this name among those that match the predicate. */
  HistoryFormat format(String name, Predicate<HistoryFormat> passes) {
    return HistoryFormat.named(name)
        .filter(passes)
        .orElseThrow(
            () ->
                wrong(
                    "unsupported format \""
                        + name
                        + "\": choose one of "
                        + Arrays.stream(HistoryFormat.values())
                            .filter(passes)
                            .map(HistoryFormat::word)
                            .collect(Collectors.joining(", "))));
  }

  /** Returns the file name without its directory. */
  String name() {
    return String.valueOf(file.getFileName());
  }

  PrintWriter out() {
    return spec().commandLine().getOut();
  }

  PrintWriter err() {
    return spec().commandLine().getErr();
  }

  ParameterException wrong(String what) {
    return new ParameterException(spec().commandLine(), what);
  }

  private CommandSpec spec() {
    return Objects.requireNonNull(spec);
  }
}
