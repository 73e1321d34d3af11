package dev.ordeal.results.cli;

import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.internal.Mapping;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The files that hold one history, as the arguments of a command name them. */
final class HistoryFiles {
  private static final String STANDARD_INPUT = "-";

  /** The histories in the run folders of Jepsen, Maelstrom and Ordeal, the most complete first. */
  private static final List<String> IN_FOLDER =
      List.of("history.edn", "history.jsonl", "history.txt", "jepsen.log");

  /** The files by their names, which are paths unless all are in one folder. */
  private final Map<String, Path> files = new LinkedHashMap<>();

  /** Finds the files, or throws an {@code IllegalArgumentException} that says what is wrong. */
  HistoryFiles(List<Path> arguments) {
    List<Path> all = arguments.stream().map(HistoryFiles::resolved).toList();
    boolean areTogether = all.stream().map(Path::getParent).distinct().count() == 1;
    for (Path file : all) {
      if (contains(file)
          || files.put(String.valueOf(areTogether ? file.getFileName() : file), file) != null) {
        throw new IllegalArgumentException(file + " is given twice: remove one");
      }
    }
    if (arguments.size() > 1 && !all.equals(arguments)) {
      throw new IllegalArgumentException(
          "a folder holds a whole run: check each in its own command");
    }
  }

  private static Path resolved(Path file) {
    if (isStandardInput(file) || (Files.exists(file) && !Files.isDirectory(file))) {
      return file;
    } else if (!Files.exists(file)) {
      String name = file.toString();
      throw new IllegalArgumentException(
          name.startsWith("@")
              ? "no such file of options: " + name.substring(1)
              : "no such file: " + name);
    }
    return IN_FOLDER.stream()
        .map(file::resolve)
        .filter(one -> Files.isRegularFile(one) && one.toFile().length() > 0)
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                file
                    + " is not a regular file, and has no history in "
                    + String.join(", ", IN_FOLDER)
                    + ": specify the folder of one run, or the files of its history"));
  }

  private static boolean isStandardInput(Path file) {
    return file.toString().equals(STANDARD_INPUT);
  }

  /** Returns whether a path leads to one of the files. */
  boolean contains(Path other) {
    return files.values().stream()
        .anyMatch(
            file -> PageFile.isSame(other, isStandardInput(file) ? Path.of("/dev/stdin") : file));
  }

  /** Reads the files in a format, or else each in its detected one. */
  Mapping.Details read(Mapping mapping, @Nullable HistoryFormat format, ProgressLine progress)
      throws IOException {
    long size = files.values().stream().mapToLong(file -> file.toFile().length()).sum();
    return mapping.read(
        List.copyOf(files.keySet()),
        name -> {
          Path file = Objects.requireNonNull(files.get(name));
          return progress.reading(
              isStandardInput(file) ? System.in : new FileInputStream(file.toFile()), size);
        },
        format);
  }

  /** Returns the name of the history for a headline. */
  String name() {
    return named(files.keySet().iterator().next());
  }

  /** Returns the name of the history for an error, with its folder. */
  String path() {
    return named(files.values().iterator().next().toString());
  }

  private String named(String first) {
    return files.size() > 1
        ? "the history in " + files.size() + " files"
        : first.equals(STANDARD_INPUT) ? "standard input" : first;
  }
}
