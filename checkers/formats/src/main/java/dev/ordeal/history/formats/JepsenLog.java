package dev.ordeal.history.formats;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.internal.readers.CommentedOps;
import dev.ordeal.history.formats.internal.readers.FromText;
import dev.ordeal.history.formats.internal.readers.LogLine;
import dev.ordeal.history.formats.internal.readers.OpRecords;
import dev.ordeal.history.formats.internal.syntax.Lines;
import dev.ordeal.history.formats.internal.syntax.Utf8Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Reads the ops that Jepsen prints during and after a test, in {@code jepsen.log}, on the console
 * and in {@code history.txt}. A line such as {@code INFO jepsen.util - 3 :invoke :cas [0 4]} holds
 * the process, the type, the function, the value and optionally an error, separated by tabs or
 * spaces.
 *
 * <p>A line may instead hold a map in JSON or EDN, or an op in the notation, and it may begin with
 * the timestamp of a CI server. Lines that are not ops are skipped, because a log also holds other
 * messages and multi-line errors. An op gets the timestamp of its log line or, without one, is
 * placed a millisecond after the previous op.
 *
 * <p>A keyword in place of the value of a {@code :fail} or an {@code :info} is its error, and the
 * value is then that of the invocation. A {@code :fail} only means that the operation had no
 * effect. That also applies to a {@code cas}, unless {@link ImportOptions#isFailedCasAnswer} is
 * set.
 */
public final class JepsenLog {
  private JepsenLog() {}

  /**
   * Parses the history in a Jepsen log.
   *
   * @throws MalformedHistoryException if an op is malformed or the history is not well-formed; the
   *     message names the line
   */
  public static History parse(String text) {
    return FromText.read(text, JepsenLog::read);
  }

  /**
   * Reads the history in a Jepsen log to the end of the input. Does not close the reader.
   *
   * @throws MalformedHistoryException as for {@link #parse}, or if a limit is exceeded
   */
  public static History read(Reader in, Limits limits) throws IOException {
    return FromText.read(in, limits, JepsenLog::read);
  }

  static void read(InputStream in, OpRecords records) throws IOException {
    var ops = new LogLine(records);
    var commented = new CommentedOps();
    // Jepsen logs in the encoding of its platform, which matters only in the value of an op.
    var decoder = StandardCharsets.UTF_8.newDecoder();
    decoder.onMalformedInput(CodingErrorAction.REPLACE).replaceWith(LogLine.INVALID);
    var text = new Utf8Bytes(new InputStreamReader(in, decoder));
    var lines = new Lines(text, records.options().limits());
    for (String line = lines.next(); line != null; line = lines.next()) {
      int before = records.importer().ops().size();
      if (!line.isBlank()) {
        ops.add(lines.number(), line);
      }
      if (records.importer().ops().size() > before) {
        commented.add(lines.number(), line);
      }
    }
    records.importer().endFile(lines.mayBeTruncated(ops.lacksValue));
    ops.finish();
  }
}
