package dev.ordeal.history.formats.internal.readers;

import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.mapping.Clients;
import dev.ordeal.history.formats.internal.mapping.Importer;
import dev.ordeal.history.formats.internal.mapping.RecordedOp;
import dev.ordeal.history.formats.internal.syntax.Lines;
import dev.ordeal.history.internal.ArenaWriter;
import dev.ordeal.history.internal.Notation;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a history in Ordeal's text {@link Notation} line by line. */
public final class NotationLines {
  private static final Pattern OP =
      Pattern.compile(
          "([0-9.]++s\\s++)?((p[0-9]++|nemesis)\\s++(invoke|ok|fail|info)(\\s|$))",
          Pattern.CASE_INSENSITIVE);

  /** Matches an op whose process is a name, rather than a number such as p3 or the nemesis. */
  private static final Pattern NAMED =
      Pattern.compile(
          "(\\s*+(?:[0-9.]++s\\s++)?+)(?!p[0-9]++\\s|nemesis\\s)([^\\s\"#;]++)"
              + "(?=\\s++(invoke|ok|fail|info)\\s)",
          Pattern.CASE_INSENSITIVE);

  private NotationLines() {}

  public static void read(InputStream in, OpRecords records) throws IOException {

    var lines = new Lines(in, records.options().limits());
    for (String line = lines.next(); line != null; line = lines.next()) {
      try {
        add(lines.number(), line, records);
      } catch (IllegalArgumentException e) {
        throw OpRecords.inLine(lines.number(), e);
      }
    }
  }

  /** Returns whether a line begins like an op of a numbered process or of the nemesis. */
  static boolean isOp(String line) {
    return OP.matcher(line).lookingAt();
  }

  /** Returns whether a line begins like an invocation of a named process. */
  static boolean isNamedInvocation(String line) {
    Matcher named = NAMED.matcher(line);
    return named.lookingAt()
        && named.group(3).equalsIgnoreCase("invoke")
        && !named.group(2).contains(":");
  }

  static void add(int number, String line, OpRecords records) {
    Importer importer = records.importer();
    importer.readAsOwn();
    Matcher named = NAMED.matcher(line);
    boolean isNamed = named.lookingAt();
    String numbered = isNamed ? named.group(1) + "p0" + line.substring(named.end()) : line;
    Optional<Op> parsed = Notation.parseLine(numbered, RecordedOp.NONE);
    if (parsed.isEmpty()) {
      return;
    }
    Op op = parsed.get();
    if (op.error() != null && !op.isNemesis() && !records.options().types().isEmpty()) {
      // An option may translate the error, as in any other format.
      Object client = isNamed ? named.group(2) : (Object) (long) op.process();
      int tuple = records.tape.size();
      records.tape.add(Arrays.asList(client, op.type().name(), op.f(), op.value(), op.error()));
      records.addTuple(number, tuple, op.time() == RecordedOp.NONE ? null : op.time());
      records.tape.truncate(tuple);
      return;
    }
    Clients clients = importer.clients();
    int process = isNamed ? clients.of(named.group(2)) : clients.numbered(op.process());
    ArenaWriter values = importer.ops().values();
    var recorded = new RecordedOp();
    recorded.begin(importer.ops().lines.number(number), process, op.type(), op.f());
    recorded.time = op.time();
    recorded.value = values.size();
    values.write(op.value());
    values.write(op.error());
    importer.add(recorded);
  }
}
