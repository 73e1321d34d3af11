package dev.ordeal.results.internal.secrets;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Overwrites the credentials that {@link Secrets} knows in the files that nodes write. Each byte
 * becomes an asterisk, so that offsets into a log or a data file stay valid.
 */
public final class SecretBytes {
  private static final int BLOCK = 1 << 20;

  /** Precedes the credentials of a login that are too short or too many to be known by value. */
  private static final Pattern LABELLED =
      Pattern.compile("(?:[pP]assw|PASSW|[cC]ookie|[aA]uthorization)[^\\r\\n]{0,4000}");

  /** Exceeds the length of such a text. */
  private static final int LONGEST_LABELLED = 4096;

  private SecretBytes() {}

  /** Receives the blocks of a copy. */
  public interface Sink {
    /** Writes the next block. */
    void write(byte[] block) throws IOException;
  }

  /** Overwrites the credentials in a log, if it exists and has any. */
  public static void maskIn(Path file) throws IOException {
    if (Files.isRegularFile(file) && copy(file, true, block -> {})) {
      try (var out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
        copy(file, true, out::write);
      }
    }
  }

  /** Copies a file without its credentials, and returns whether it had any. */
  public static boolean copy(Path file, Sink sink) throws IOException {
    return copy(file, false, sink);
  }

  private static boolean copy(Path file, boolean isLog, Sink sink) throws IOException {
    List<String> secrets =
        Secrets.known().stream().map(one -> text(one.getBytes(StandardCharsets.UTF_8))).toList();
    int longest = secrets.stream().mapToInt(String::length).reduce(LONGEST_LABELLED, Math::max);
    boolean hasAny = false;
    var hidden = new BitSet();
    String rest = "";
    try (var in = Files.newInputStream(file)) {
      for (boolean isLast = false; !isLast; ) {
        byte[] read = in.readNBytes(BLOCK);
        isLast = read.length < BLOCK;
        String window = rest + text(read);
        for (String secret : secrets) {
          for (int at = window.indexOf(secret); at >= 0; at = window.indexOf(secret, at + 1)) {
            hidden.set(at, at + secret.length());
          }
        }
        if (isLog) {
          hideLabelled(window, hidden);
        }
        hasAny |= !hidden.isEmpty();
        // A credential may continue in the next block.
        int end = isLast ? window.length() : Math.max(0, window.length() - longest);
        byte[] block = window.substring(0, end).getBytes(StandardCharsets.ISO_8859_1);
        hidden.get(0, end).stream().forEach(at -> block[at] = '*');
        sink.write(block);
        rest = window.substring(end);
        hidden = hidden.get(end, window.length());
      }
    }
    return hasAny;
  }

  private static void hideLabelled(String window, BitSet hidden) {
    LABELLED
        .matcher(window)
        .results()
        .forEach(line ->
            Secrets.positionsIn(line.group()).stream()
                .map(at -> line.start() + at)
                .filter(at -> window.charAt(at) != '"' && window.charAt(at) != '\\')
                .forEach(hidden::set));
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
