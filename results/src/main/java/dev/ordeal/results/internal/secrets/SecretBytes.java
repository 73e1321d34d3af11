package dev.ordeal.results.internal.secrets;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;

/**
 * Overwrites the credentials that {@link Secrets} knows in what nodes write. Each byte becomes an
 * asterisk, so that offsets into a log or a data file stay valid.
 */
public final class SecretBytes {
  private static final int BLOCK = 1 << 20;

  /** These precede the credentials of a login that are too short or too many to be known. */
  private static final List<String> LABELS = List.of("assw", "ASSW", "ookie", "uthorization");

  /** The part of a line after a label that is searched. */
  private static final int LONGEST_LABELLED = 4096;

  private SecretBytes() {}

  /** Receives the blocks of a copy. */
  public interface Sink {
    /** Writes the next block. */
    void write(byte[] block) throws IOException;
  }

  /** Returns a number that changes whenever another credential becomes known. */
  public static int version() {
    return KnownSecrets.count();
  }

  /** Returns the number of bytes that a credential and its label may span. */
  public static int reach() {
    return Math.max(LONGEST_LABELLED, KnownSecrets.longest());
  }

  /** Overwrites the credentials in a part of a log. */
  public static void maskLog(byte[] part) {
    String text = new String(part, StandardCharsets.ISO_8859_1);
    BitSet hidden = KnownSecrets.positionsIn(text);
    for (String label : LABELS) {
      for (int at = text.indexOf(label, 1), end; at > 0; at = text.indexOf(label, end)) {
        int start = at - 1;
        int limit = Math.min(text.length(), start + LONGEST_LABELLED);
        end = text.indexOf('\n', at, limit);
        end = end < 0 ? limit : end;
        Secrets.positionsIn(text.substring(start, end)).stream()
            .map(offset -> start + offset)
            .filter(position -> part[position] != '"' && part[position] != '\\')
            .forEach(hidden::set);
      }
    }
    hidden.stream().forEach(at -> part[at] = '*');
  }

  /** Copies a data file without its credentials, and returns whether it had any. */
  public static boolean copy(Path file, Sink sink) throws IOException {
    boolean hasAny = false;
    var hidden = new BitSet();
    String rest = "";
    try (var in = Files.newInputStream(file)) {
      for (boolean isLast = false; !isLast; ) {
        byte[] read = in.readNBytes(BLOCK);
        isLast = read.length < BLOCK;
        String window = rest + new String(read, StandardCharsets.ISO_8859_1);
        hidden.or(KnownSecrets.positionsIn(window));
        hasAny |= !hidden.isEmpty();
        // A credential may continue in the next block.
        int end = isLast ? window.length() : Math.max(0, window.length() - reach());
        byte[] block = window.substring(0, end).getBytes(StandardCharsets.ISO_8859_1);
        hidden.get(0, end).stream().forEach(at -> block[at] = '*');
        sink.write(block);
        rest = window.substring(end);
        hidden = hidden.get(end, window.length());
      }
    }
    return hasAny;
  }
}
