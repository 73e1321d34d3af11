package dev.ordeal.history.formats;

import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.ImportOptions.Order;
import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history in Ordeal's text {@link Notation} line by line, and enforces the size limits.
 *
 * <p>A history that Ordeal printed is well-formed, and is streamed with little memory. Hand-written
 * or concatenated files may not be well-formed. In that case the whole input is passed to the
 * {@link Importer} instead, which repairs it where it can.
 */
final class NotationLines {
  private static final long MILLISECOND = 1_000_000L;

  /** Matches an op whose process is a name, rather than a number such as p3 or the nemesis. */
  private static final Pattern NAMED =
      Pattern.compile(
          "(\\s*(?:[0-9.]+s\\s+)?)(?!p[0-9]+\\s|nemesis\\s)([^\\s\"#;]+)"
              + "(\\s+(?:invoke|ok|fail|info)\\s.*)",
          Pattern.CASE_INSENSITIVE);

  private final ImportOptions options;
  private final HistoryBuilder builder = History.builder();

  /** The line of each op in the builder. */
  private int[] lines = new int[16];

  private @Nullable Importer importer;

  private NotationLines(ImportOptions options) {
    this.options = options;
  }

  static Imported read(Reader in, ImportOptions options) throws IOException {
    var lines = new NotationLines(options);
    if (options.order() != Order.TOLD_BY_FILE) {
      lines.importer();
    }
    var source = new CharSource(in, options.limits().lineBytes(), 1);
    int number = source.line();
    for (String line = source.nextLine(); line != null; line = source.nextLine()) {
      lines.add(number, line);
      number = source.line();
    }
    return lines.importer == null
        ? new Imported(lines.builder.build(), List.of())
        : lines.importer.imported();
  }

  private void add(int number, String line) {
    try {
      Matcher named = NAMED.matcher(line);
      if (named.matches()) {
        Importer all = importer == null ? importer() : importer;
        int process = all.clients().of(named.group(2));
        Notation.parseLine(named.group(1) + "p0" + named.group(3), Clock.NONE)
            .ifPresent(op -> all.add(recorded(number, op, process)));
      } else {
        Notation.parseLine(line, Clock.NONE).ifPresent(op -> add(number, op));
      }
    } catch (IllegalArgumentException e) {
      throw new MalformedHistoryException("line " + number + ": " + e.getMessage(), e);
    }
  }

  private void add(int number, Op op) {
    if (importer != null) {
      importer.add(recorded(number, op, importer.clients().of((long) op.process())));
      return;
    }
    if (builder.size() >= options.limits().ops()) {
      throw new MalformedHistoryException(
          "the history exceeds the limit of " + options.limits().ops() + " ops");
    }
    long next = builder.size() == 0 ? 0 : builder.lastTime() + MILLISECOND;
    try {
      builder.add(op.time() == Clock.NONE ? op.withTime(next) : op);
    } catch (MalformedHistoryException e) {
      Importer all = importer();
      all.add(recorded(number, op, all.clients().of((long) op.process())));
      return;
    }
    if (lines.length < builder.size()) {
      lines = Arrays.copyOf(lines, lines.length * 2);
    }
    lines[builder.size() - 1] = number;
  }

  /** Switches to an importer, and passes it all ops read so far. */
  private Importer importer() {
    var all = new Importer(options);
    all.keepTies();
    for (Op op : builder.build()) {
      all.add(recorded(lines[op.index()], op, all.clients().of((long) op.process())));
    }
    importer = all;
    return all;
  }

  private static RecordedOp recorded(int line, Op op, int process) {
    return new RecordedOp(
        line,
        RecordedOp.NONE,
        op.time() == Clock.NONE ? null : op.time(),
        false,
        process,
        op.type(),
        op.f(),
        op.value(),
        op.error());
  }
}
