package dev.ordeal.results.cli;

import dev.ordeal.history.History;
import dev.ordeal.history.formats.HistoryFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code convert} command: converts a history file to another format. */
@Command(
    name = "convert",
    description = "Converts a history file to another format.",
    mixinStandardHelpOptions = true)
final class ConvertCommand extends FileArgument implements Callable<Integer> {

  @Option(
      names = "--to",
      paramLabel = "FORMAT",
      required = true,
      description = "The output format: edn, jsonl, notation or porcupine-kv.")
  private String to = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "OUT",
      description = "The file to write (default: standard output).")
  private @Nullable Path output;

  @Override
  public Integer call() {
    HistoryFormat format = format(to, HistoryFormat::isWritten);
    protectFrom(output);
    History history;
    try (var progress = ProgressLine.onTerminal(err())) {
      // Unlike with Signatures.NONE, each client keeps its process, as a later check needs.
      history = read(progress, f -> Optional.empty(), Set.of()).history();
    }
    try {
      if (output == null) {
        format.print(history, out());
        out().flush();
      } else {
        write(format, history, output);
      }
    } catch (IllegalArgumentException e) {
      throw wrong(to + " cannot represent this history: " + e.getMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(output + " cannot be written: " + e.getMessage(), e);
    }
    printNotes(err());
    return ExitCode.VALID;
  }

  /** Opens the file at the first write, so that a rejected history leaves it unchanged. */
  private static void write(HistoryFormat format, History history, Path file) throws IOException {
    try (var text = new LateFile(file)) {
      format.print(history, text);
    }
  }

  private static final class LateFile extends Writer {
    private final Path file;
    private @Nullable Writer text;

    LateFile(Path file) {
      this.file = file;
    }

    private Writer text() throws IOException {
      if (text == null) {
        text = Files.newBufferedWriter(file);
      }
      return text;
    }

    @Override
    public void write(char[] chars, int from, int length) throws IOException {
      text().write(chars, from, length);
    }

    @Override
    public void flush() throws IOException {
      text().flush();
    }

    @Override
    public void close() throws IOException {
      if (text != null) {
        text.close();
      }
    }
  }
}
