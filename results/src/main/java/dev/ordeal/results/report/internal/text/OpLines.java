package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.judge.Suspects;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.results.report.internal.ValueText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats ops as aligned lines in the history notation. */
public final class OpLines {
  /** The places of ops that come from no file. Their times are rounded to milliseconds. */
  public static final IntFunction<String> NO_PLACES = at -> "";

  private static final long MILLISECOND = 1_000_000;
  private static final int F_WIDTH = 30;
  private static final int LEAST_ROOM = 3;
  private static final int NAME_WIDTH = 40;
  private static final String INDENT = "    ";

  private OpLines() {}

  /**
   * The annotation that marks the violation in a witness.
   *
   * @param text the text shown next to the op
   * @param at the ops to annotate
   * @param names the words of the anomaly's explanation; long values keep the elements named there
   */
  private record Note(String text, List<Op> at, Set<String> names) {
    static final Note NONE = new Note("", List.of(), Set.of());

    private static final Pattern BETWEEN_WORDS =
        Pattern.compile("[^\\p{L}\\p{N}_.-]+|\\.(?=\\s|$)");

    /** The formats of the times in explanations: milliseconds, microseconds and nanoseconds. */
    private static final List<LongFunction<String>> CLOCKS =
        Stream.of(MILLISECOND, 1_000L, 1L)
            .map(unit -> Notation.apart(LongStream.of(0, unit)))
            .toList();

    static Note of(Anomaly anomaly) {
      var names = BETWEEN_WORDS.splitAsStream(anomaly.because()).filter(one -> !one.isEmpty());
      return new Note(
          ValueText.escape(anomaly.name(), NAME_WIDTH),
          Suspects.of(anomaly),
          names.collect(Collectors.toSet()));
    }

    /**
     * Returns whether the explanation names a result by its client and its time, in any precision.
     * A test with the explanations of a real checker fails if a rewording prevents that.
     */
    boolean cites(Op op) {
      return op.type().completes()
          && names.contains(who(op))
          && CLOCKS.stream().anyMatch(clock -> names.contains(clock.apply(op.time())));
    }
  }

  public static String seconds(long nanoseconds) {
    return String.format(Locale.ROOT, "%.3fs", Math.floorDiv(nanoseconds, MILLISECOND) / 1000.0);
  }

  /**
   * Formats the witness of an anomaly with the nemesis ops in between. The violating op is marked
   * with the anomaly's name. Long values keep the elements that the explanation names.
   *
   * @param places returns where a file has the op at a position
   */
  public static List<String> witness(
      Anomaly anomaly, ActiveFaults faults, IntFunction<String> places, int most) {
    List<Op> ops = withNemesis(anomaly, faults);
    Note note = Note.of(anomaly);
    List<Op> cited = ops.stream().filter(note::cites).limit(Suspects.SHOWN).toList();
    var kept =
        Stream.of(
                note.at,
                cited,
                Suspects.claims(anomaly),
                Suspects.repetitions(anomaly),
                faults.essential())
            .flatMap(List::stream)
            .map(ops::indexOf)
            .filter(at -> at >= 0)
            .toList();
    for (int room = Math.min(most, ops.size()); ; room--) {
      var shown = window(ops.size(), Math.max(0, ops.indexOf(anomaly.breaks())), room);
      shown.addAll(kept);
      List<String> lines = elided(ops, shown, note, places);
      if (lines.size() <= most || room <= LEAST_ROOM) {
        return lines;
      }
    }
  }

  /**
   * Returns the positions that fit in {@code room} lines: the first ones and those at the
   * violation.
   */
  private static TreeSet<Integer> window(int size, int breaks, int room) {
    var shown = new TreeSet<Integer>();
    if (size <= room) {
      IntStream.range(0, size).forEach(shown::add);
      return shown;
    }
    int tail = Math.max(1, room / 2);
    int head = Math.max(0, room - tail - 1);
    int from = Math.max(head, Math.min(size - tail, Math.min(breaks, breaks - tail + 2)));
    int to = Math.max(from + 1, from + tail - (from + tail < size ? 1 : 0));
    IntStream.concat(IntStream.range(0, head), IntStream.range(from, to)).forEach(shown::add);
    return shown;
  }

  private static List<String> elided(
      List<Op> ops, TreeSet<Integer> shown, Note note, IntFunction<String> places) {
    var rows = rows(shown.stream().map(ops::get).toList(), note, places).iterator();
    var lines = new ArrayList<String>();
    int next = 0;
    for (int at : shown) {
      if (at > next) {
        lines.add(left(at - next));
      }
      lines.addAll(rows.next());
      next = at + 1;
    }
    if (next < ops.size()) {
      lines.add(left(ops.size() - next));
    }
    return lines;
  }

  private static String left(int ops) {
    return INDENT + "... " + ops + (ops == 1 ? " more op ..." : " more ops ...");
  }

  private static List<Op> withNemesis(Anomaly anomaly, ActiveFaults faults) {
    var all = new TreeMap<Integer, Op>();
    for (Op op : anomaly.witness()) {
      if (op.index() < 0 || all.put(op.index(), op) != null) {
        return anomaly.witness();
      }
    }
    int last = all.lastKey();
    all.values()
        .removeIf(op -> !op.equals(anomaly.breaks()) && (faults.knows(op) || isTrigger(op)));
    faults.ops(last).forEach(op -> all.putIfAbsent(op.index(), op));
    return List.copyOf(all.values());
  }

  private static boolean isTrigger(Op op) {
    return op.isNemesis() && EventCodec.isMark(op.f());
  }

  /** Formats ops in aligned columns. */
  public static List<String> columns(List<Op> ops) {
    return rows(ops, Note.NONE, NO_PLACES).stream().flatMap(List::stream).toList();
  }

  /**
   * Returns the lines of each op. An error that does not fit follows its op in full, once. A list
   * that does not fit beside the mark also follows its op, because its elements are the evidence.
   */
  private static List<List<String>> rows(List<Op> ops, Note note, IntFunction<String> places) {
    boolean isFile = places != NO_PLACES;
    LongFunction<String> clock =
        isFile ? Notation.apart(ops.stream().mapToLong(Op::time)) : OpLines::seconds;
    Function<Op, String> place =
        op ->
            isFile && op.index() >= 0
                ? ValueText.escape(places.apply(op.index()), NAME_WIDTH) + "  "
                : "";
    int where = width(ops.stream().map(place).toList());
    int time = width(ops.stream().map(op -> clock.apply(op.time())).toList());
    int who = width(ops.stream().map(OpLines::who).toList());
    int f = width(ops.stream().map(OpLines::f).toList());
    var inputs = new HashMap<Integer, @Nullable Object>();
    var explained = new HashSet<String>();
    var rows = new ArrayList<List<String>>();
    for (Op op : ops) {
      String text =
          INDENT
              + pad(place.apply(op), where)
              + " ".repeat(time - clock.apply(op.time()).length())
              + clock.apply(op.time())
              + "  "
              + pad(who(op), who)
              + " "
              + pad(op.type().name().toLowerCase(Locale.ROOT), "invoke".length())
              + " "
              + pad(f(op), f)
              + " ";
      String end = note.at.contains(op) ? "  <- " + note.text : "";
      int room = Screen.COLUMNS - text.length() - end.length();
      boolean repeatsInput = op.value() != null && op.value().equals(inputs.get(op.process()));
      var row = new ArrayList<String>();
      String tail = tail(op, repeatsInput, note.names, room);
      String error = error(op);
      String both = tail.isEmpty() || error.isEmpty() ? tail + error : tail + " " + error;
      if (!end.isEmpty() && error.isEmpty() && isCutList(op, tail)) {
        String indent = INDENT + INDENT;
        row.add(text.stripTrailing() + end);
        row.add(indent + ValueText.of(op.value(), note.names, Screen.COLUMNS - indent.length()));
      } else if (error.isEmpty() || both.length() <= room) {
        row.add((text + both).stripTrailing() + end);
      } else if (explained.add(error)) {
        row.add((text + tail).stripTrailing() + end);
        row.addAll(new Screen().cause(INDENT + INDENT, error).text().lines().toList());
      } else {
        row.add(text + (tail + " ! (as above)").strip() + end);
      }
      rows.add(row);
      inputs.put(op.process(), op.type() == Op.Type.INVOKE ? op.value() : null);
    }
    return rows;
  }

  private static boolean isCutList(Op op, String shown) {
    return !op.isNemesis() && op.value() instanceof List && !shown.endsWith("]");
  }

  private static String error(Op op) {
    return op.server()
        .map(node -> "(served by " + ValueText.escape(node, Screen.COLUMNS) + ")")
        .orElseGet(() -> op.error() == null ? "" : "! " + ValueText.error(op.error()));
  }

  /** Formats the value of an op. A failed op does not repeat the value of its invocation. */
  private static String tail(Op op, boolean repeatsInput, Set<String> names, int width) {
    if (op.error() != null && op.server().isEmpty()) {
      return repeatsInput ? "" : ValueText.of(op.value(), width / 2);
    }
    return op.isNemesis() ? NemesisOpText.of(op, width) : ValueText.of(op.value(), names, width);
  }

  private static String who(Op op) {
    return op.isNemesis() ? "nemesis" : "p" + op.process();
  }

  private static String f(Op op) {
    return ValueText.escape(op.f(), F_WIDTH);
  }

  private static int width(Collection<String> texts) {
    return texts.stream().mapToInt(String::length).max().orElse(0);
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}
