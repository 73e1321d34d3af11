package dev.ordeal.results.cli;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.ImportOptions.Order;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures;
import dev.ordeal.results.report.internal.ValueText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
      arity = "1..*",
      description =
          "A history file, several files of one run, a run folder, or - for standard input.")
  private List<Path> arguments = List.of();

  private @Nullable HistoryFiles files;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "The format of FILE: jsonl, notation, edn, jepsen-log, porcupine-kv or csv (default:"
              + " detected from the content).")
  private @Nullable String formatName;

  @Option(
      names = "--order",
      paramLabel = "BY",
      description =
          "How to order the ops of another tool's history: 'lines' (as in the file), 'times' (by"
              + " timestamp) or 'none' (only within each client). The default is line order, unless"
              + " the timestamps or indexes in the file decrease.")
  private @Nullable String order;

  @Option(
      names = "--failed-cas-answers",
      description =
          "Treat a failed cas without an error as proof that the register did not hold the expected"
              + " value. By default, such a cas only counts as not executed.")
  private boolean isFailedCasResult;

  @Option(
      names = "--field",
      paramLabel = "MEANING=NAME",
      description =
          "The field or column that holds the process, type, f, key, value, input, output, time,"
              + " start, end, duration, index or error, as in process=client_id, key=request.key or"
              + " cas.input=old,new. An empty NAME means that none does. May be repeated.")
  private List<String> fields = List.of();

  @Option(
      names = "--ignore-field",
      paramLabel = "NAME",
      split = ",",
      description = "A field or column that does not affect the verdict. May be repeated.")
  private List<String> ignoredFields = List.of();

  @Option(
      names = "--type",
      paramLabel = "WORD=TYPE",
      description =
          "Read WORD in a type, error or result as invoke, ok, fail or info, as in timeout=info,"
              + " or as ok with the result nil, true or false. May be repeated.")
  private List<String> types = List.of();

  @Option(
      names = "--preview",
      description = "Also show the first records of FILE beside the ops that they became.")
  private boolean showsPreview;

  @Option(
      names = "--save-mapping",
      paramLabel = "OUT",
      description = "Write the options that say how to read FILE to OUT. Reuse them with @OUT.")
  private @Nullable Path mappingFile;

  private List<String> notes = List.of();
  private List<String> preview = List.of();

  /** Reads the history from the file. */
  Mapping.Details read(ProgressLine progress, Signatures signatures, Set<Mapping.Trait> traits) {
    protectFrom(mappingFile);
    String source = files().path();
    var mapping = new Mapping(options(), Map.of(), signatures, traits);
    for (var type : pairs("--type", types).entrySet()) {
      try {
        mapping = mapping.translating(type.getKey(), type.getValue());
      } catch (IllegalArgumentException e) {
        throw wrong(String.valueOf(e.getMessage()));
      }
    }
    try {
      Mapping.Details imported =
          files()
              .read(mapping, formatName == null ? null : format(formatName, any -> true), progress);
      notes = imported.notes();
      preview = showsPreview ? imported.preview() : preview;
      if (mappingFile != null) {
        MappingFile.write(mappingFile, spec().commandLine().getParseResult());
      }
      return imported;
    } catch (MalformedHistoryException e) {
      String unsaved =
          mappingFile == null ? "" : "\nThe mapping is saved only once the file can be read.";
      throw new MalformedHistoryException(
          source + " cannot be read: " + e.getMessage() + unsaved, e);
    } catch (IOException e) {
      throw new UncheckedIOException(source + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Rejects an output file that is the input. */
  void protectFrom(@Nullable Path output) {
    if (output != null && files().contains(output)) {
      throw wrong(output + " is the input, and would be overwritten: write to another file");
    }
  }

  private ImportOptions options() {
    ImportOptions options = ImportOptions.standard();
    if (isFailedCasResult) {
      options = options.withFailedCasAsAnswer();
    }
    for (var field : pairs("--field", fields).entrySet()) {
      try {
        options = options.withField(field.getKey(), field.getValue());
      } catch (IllegalArgumentException e) {
        throw wrong("--field: " + e.getMessage());
      }
    }
    for (String name : ignoredFields) {
      if (options.fields().containsValue(name)) {
        throw wrong("both --field and --ignore-field name \"" + name + "\": remove one");
      }
      options = options.ignoringField(name);
    }

    if (order == null) {
      return options;
    }
    return switch (order) {
      case "lines" -> options.orderedBy(Order.LINES);
      case "times" -> options.orderedBy(Order.TIMES);
      case "none" -> options.orderedBy(Order.NONE);
      default -> throw wrong("--order must be lines, times or none, but was \"" + order + "\"");
    };
  }

  private Map<String, String> pairs(String option, List<String> arguments) {
    var pairs = new LinkedHashMap<String, String>();
    for (String argument : arguments) {
      String[] sides = argument.split(option.equals("--type") ? "=(?=[^=]*$)" : "=", 2);
      if (sides.length < 2) {
        throw wrong(option + " needs two names with = between them, but was \"" + argument + "\"");
      } else if (pairs.put(sides[0], sides[1]) != null) {
        throw wrong(option + " is given twice for \"" + sides[0] + "\": remove one");
      }
    }
    return pairs;
  }

  /** Prints the importer's notes on where it reinterpreted the file. */
  void printNotes(PrintWriter to) {
    notes.forEach(note -> to.println("  read as:     " + ValueText.escape(note, NOTE_WIDTH)));
    preview.forEach(line -> to.println("  preview:     " + ValueText.escape(line, NOTE_WIDTH)));
    to.flush();
  }

  /** Returns the format with this name among those that match the predicate. */
  HistoryFormat format(String name, Predicate<HistoryFormat> passes) {
    return HistoryFormat.named(name)
        .filter(passes)
        .orElseThrow(() ->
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
    return files().name();
  }

  private HistoryFiles files() {
    try {
      files = files == null ? new HistoryFiles(arguments) : files;
      return files;
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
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
