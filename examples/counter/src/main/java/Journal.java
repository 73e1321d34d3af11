import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An append-only log that survives power loss. Each line has a length prefix, so a torn write is
 * detected and skipped.
 */
final class Journal {
  private final Path file;

  Journal(Path file) {
    this.file = file;
  }

  List<String> lines() throws IOException {
    if (!Files.exists(file)) {
      return List.of();
    }
    return Files.readAllLines(file, ISO_8859_1).stream()
        .map(saved -> saved.split(" ", 2))
        .filter(saved -> saved.length == 2 && saved[0].equals("" + saved[1].length()))
        .map(saved -> saved[1])
        .toList();
  }

  /** Appends a line, and returns when it is durable. */
  void append(String line) {
    try {
      String saved = "\n" + line.length() + " " + line;
      Files.writeString(file, saved, ISO_8859_1, CREATE, APPEND, DSYNC);
    } catch (IOException failure) {
      System.err.println("Exiting because a write to the journal failed: " + failure);
      Runtime.getRuntime().halt(1);
    }
  }
}
