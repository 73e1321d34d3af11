package dev.ordeal.history.formats;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.readers.FormatGuess;
import dev.ordeal.history.formats.internal.readers.NotationLines;
import dev.ordeal.history.formats.internal.readers.OpForms;
import dev.ordeal.history.formats.internal.readers.OpRecords;
import dev.ordeal.history.formats.internal.readers.Table;
import dev.ordeal.history.formats.internal.syntax.DecodedText;
import dev.ordeal.history.formats.internal.syntax.EdnExport;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.EdnReader.Dialect;
import dev.ordeal.history.formats.internal.syntax.Lines;
import dev.ordeal.history.internal.Notation;
import java.io.BufferedWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * The history formats that Ordeal can read. It can write all of them except {@link #JEPSEN_LOG} and
 * {@link #CSV}.
 *
 * <p>A file may be in UTF-8 or UTF-16, with any line endings, blank lines and comments, and may be
 * compressed with gzip. Its format is detected from its first significant line.
 *
 * <p>Reading may need assumptions, which {@link Imported#notes} lists. To check a file, use {@code
 * Checkers.checkFile}, which reports no verdict that rests on one of them.
 *
 * <p>Besides the limits in its {@code ImportOptions}, a file may have at most 1,000 different
 * fields, data that is nested 64 levels deep, and numbers of 400 characters.
 *
 * <p>A process counts as the nemesis, and not as a client, if its name begins with {@code nemesis}
 * or is that of a common fault injector, such as {@code chaos}, {@code monkey}, {@code fault} or
 * {@code toxiproxy}.
 *
 * <p>A {@code jepsen.log} that has only a part of its run is never valid. Without its beginning, it
 * is inconclusive. Without its end, it can still prove a violation, but none of its reads counts as
 * the final state.
 *
 * <p>JSON or EDN ops may also be the items of one array. In a table, an empty cell, {@code NULL}
 * and {@code NaN} are nil. A word such as {@code "None"} in quotes is a text if its row has other
 * texts without quotes. If all texts are quoted, it is nil, and must not be the argument of a
 * write.
 *
 * <p>If the name of a time field has no unit, whole numbers are nanoseconds, unless they are
 * plausible Unix times in milliseconds or microseconds. If any time has a fraction, all are
 * seconds, or a finer unit if they would otherwise be after the year 2200.
 *
 * <p>If a file has only completions with their times, each operation is assumed to begin when the
 * previous one of its client ended. If they have no times either, only the order within each client
 * is known.
 *
 * <p>The nemesis operation {@code start} ends a {@code kill}. If it lists nodes, as in {@code start
 * [n1]}, it ends the kill only on those.
 */
public enum HistoryFormat {
  /** JSON Lines, the format of stored runs; see {@link JsonLines}. */
  JSON_LINES(
      "jsonl", "objects {\"process\":0, \"type\":\"invoke\", ...}, one per line or in an array"),
  /** Ordeal's compact text notation; see {@link dev.ordeal.history.internal.Notation}. */
  NOTATION("notation", "lines such as 0.5s p3 invoke read"),
  /** The EDN format of Jepsen, Knossos and Elle; see {@link JepsenEdn}. */
  EDN("edn", "maps {:process 0, :type :invoke, :f :read} or tuples [0 :invoke :read nil]"),
  /** Jepsen's log output, which can only be read; see {@link JepsenLog}. */
  JEPSEN_LOG("jepsen-log", "lines such as INFO jepsen.util - 0 :invoke :read nil"),
  /** The key-value logs of Porcupine; see {@link PorcupineKv}. */
  PORCUPINE_KV(
      "porcupine-kv", "maps {:process 0, :type :invoke, :f :get, :key \"x\"}, one per line"),
  /** A table with a header, separated by commas, tabs, semicolons or bars. It can only be read. */
  CSV("csv", "a table with a header such as process,type,f,value");

  private final String word;
  private final String looks;

  HistoryFormat(String word, String looks) {
    this.word = word;
    this.looks = looks;
  }

  /** Returns the name of this format on the command line, such as {@code edn}. */
  public String word() {
    return word;
  }

  /** Returns whether histories can also be written in this format. */
  public boolean isWritten() {
    return this != JEPSEN_LOG && this != CSV;
  }

  /**
   * Returns the format with the given name, if any. {@code json} is an alias of {@link
   * #JSON_LINES}, and {@code tsv} of {@link #CSV}.
   */
  public static Optional<HistoryFormat> named(String word) {
    return switch (word) {
      case "json" -> Optional.of(JSON_LINES);
      case "tsv" -> Optional.of(CSV);
      default -> Arrays.stream(values()).filter(format -> format.word.equals(word)).findFirst();
    };
  }

  /**
   * Reads a history and detects its format. Does not close the stream.
   *
   * @throws MalformedHistoryException if the format is not recognised, the history is malformed, or
   *     a limit is exceeded; the message names the line
   */
  public static History readAny(InputStream in, Limits limits) throws IOException {
    return readAny(in, ImportOptions.of(limits)).history();
  }

  /**
   * Reads a history with the given options and detects its format. Does not close the stream.
   *
   * @throws MalformedHistoryException if the format is not recognised, the history is malformed, or
   *     a limit is exceeded
   */
  public static Imported readAny(InputStream in, ImportOptions options) throws IOException {
    return imported(in, options, null);
  }

  /**
   * Reads a history in this format. Does not close the stream.
   *
   * @throws MalformedHistoryException if the history is malformed or a limit is exceeded; the
   *     message names the line
   */
  public History read(InputStream in, Limits limits) throws IOException {
    return read(in, ImportOptions.of(limits)).history();
  }

  /**
   * Reads a history in this format with the given options. Does not close the stream.
   *
   * @throws MalformedHistoryException if the history is malformed or a limit is exceeded
   */
  public Imported read(InputStream in, ImportOptions options) throws IOException {
    return imported(in, options, this);
  }

  private static Imported imported(
      InputStream in, ImportOptions options, @Nullable HistoryFormat given) throws IOException {
    Mapping.Details result = new Mapping(options).details(in, given);
    var notes = new ArrayList<>(result.notes());
    Stream.concat(result.assumptions().stream(), result.doubts().stream())
        .forEach(one -> notes.add("the file was read as if " + one.question()));
    return new Imported(result.history(), notes);
  }

  /**
   * Passes on the records of a file in a format, or else in the detected one.
   *
   * @hidden
   */
  public static void read(InputStream in, @Nullable HistoryFormat given, OpRecords records)
      throws IOException {
    try {
      DecodedText text = DecodedText.of(in);
      String head = Lines.clean(text.head());
      String file = records.importer().ops().lines.file();
      if (head.isEmpty() && !file.isEmpty()) {
        records.importer().note(file + " is empty");
        return;
      }
      var guess = new FormatGuess(head, records.options());
      HistoryFormat format =
          given != null
              ? given
              : guess.format().orElseThrow(() -> new MalformedHistoryException(unknown(head)));
      records.importer().readAs(format);
      switch (format) {
        case JSON_LINES -> OpForms.read(text.utf8(), Dialect.JSON, records, null);
        case NOTATION -> NotationLines.read(text.utf8(), records);
        case EDN, PORCUPINE_KV -> OpForms.read(text.utf8(), Dialect.EDN, records, null);
        case JEPSEN_LOG -> JepsenLog.read(text.utf8(), records);
        case CSV -> Table.read(text.utf8(), guess.header(), records);
      }
    } catch (EOFException | ZipException e) {
      throw new MalformedHistoryException("the gzip data is truncated or corrupt", e);
    } catch (CharacterCodingException e) {
      throw new MalformedHistoryException(
          "the text begins as UTF-16 or UTF-32, but is not valid: save the file as UTF-8", e);
    }
  }

  private static String unknown(String head) {
    String first = head.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
    return Arrays.stream(values())
        .map(format -> format.word + " (" + format.looks + ")")
        .collect(
            Collectors.joining(
                ", ",
                first.isEmpty()
                    ? "the input is empty; the supported formats are "
                    : "unrecognised history format; the input begins with \""
                        + EdnPrinter.shown(first.strip())
                        + "\"; the supported formats are ",
                ". If the input has one of them, specify the format. " + OpRecords.FREE_TEXT));
  }

  /**
   * Writes a history in this format as UTF-8. Does not close the stream.
   *
   * <p>An export adapts the history so that the other tool interprets it as Ordeal does:
   *
   * <ul>
   *   <li>In {@link #EDN}, the completion of a failed operation, and of a successful {@code write},
   *       {@code cas}, {@code add} or {@code enqueue}, repeats the input. An {@code ok} {@code cas}
   *       that returned false becomes a {@code fail}.
   *   <li>In {@link #PORCUPINE_KV}, failed operations and indeterminate reads get an additional
   *       field, so that Porcupine skips them. A {@code get} that returned nil returns an empty
   *       string. Faults are omitted.
   *   <li>Among ops with equal times, invocations precede completions, because Jepsen, Knossos,
   *       Elle and Porcupine use only the order of the lines.
   * </ul>
   *
   * <p>Importing an EDN export restores the original history from two extra fields: {@code :tied
   * true} marks ops with equal times, and {@code :ordeal} holds the original value of each field
   * that the export changed.
   *
   * @throws IllegalArgumentException if this format is read-only, or cannot represent the history
   */
  public void write(History history, OutputStream out) throws IOException {
    if (this == JSON_LINES) {
      JsonLines.write(history, out);
      return;
    }
    var text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
    print(history, text);
    text.flush();
  }

  /**
   * Appends a history in this format as text. Nothing is appended if the history is rejected.
   *
   * @throws IllegalArgumentException if this format is read-only, or cannot represent the history
   */
  public void print(History history, Appendable out) throws IOException {
    switch (this) {
      case JSON_LINES -> {
        for (Op op : history) {
          out.append(JsonLines.encode(op));
        }
      }
      case NOTATION -> Notation.print(history, out);
      case EDN -> EdnExport.write(history, out);
      case PORCUPINE_KV -> PorcupineKv.write(history, out);
      default ->
          throw new IllegalArgumentException(
              word + " is a read-only format: write edn, which Jepsen can read");
    }
  }

  /** Returns a history in this format. */
  String text(History history) {
    var out = new StringBuilder();
    try {
      print(history, out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return out.toString();
  }
}
