package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.EventDetails;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.checkers.internal.events.RunEvent.NodeReport;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.history.Op;
import dev.ordeal.results.report.internal.ValueText;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Formats an operation of the nemesis for reports. It uses the syntax of fault plans, such as
 * {@code n1 n2 | n3} for a partition, instead of printing the operation's value as a map.
 */
public final class NemesisOpText {
  /** With fewer columns than this, the probe's observation is omitted. */
  private static final int LEAST_SEEN = 20;

  private NemesisOpText() {}

  /** Formats the targets and parameters of an op and, if there is room, the probe's observation. */
  public static String of(Op op, int width) {
    var value = EventCodec.result(op.value()).probe();
    return of(op, seen(value.observation().orElse(""), !value.tookEffect().orElse(true)), width);
  }

  /** Describes a fault with the final result of its probes, which may come with its heal. */
  public static String of(AppliedFault fault, int width) {
    return of(fault.injection(), seen(fault.probe().observation(), fault.isIneffective()), width);
  }

  private static String of(Op op, String seen, int width) {
    String done = done(op, width);
    int room = width - done.length() - (done.isEmpty() ? 2 : 3);
    if (seen.isEmpty() || room < Math.min(LEAST_SEEN, seen.length())) {
      return done;
    }
    String shown = seen.length() <= room ? seen : seen.substring(0, room - 3) + "...";
    return done + (done.isEmpty() ? "(" : " (") + shown + ")";
  }

  /** Formats the targets and parameters of an op. */
  public static String done(Op op, int width) {
    if (!(op.value() instanceof Map)) {
      return word(op.value(), width);
    }
    if (EventCodec.decode(op) instanceof NodeReport late && !late.failedAssertions().isEmpty()) {
      return ValueText.cut("(recorded at the end of the run)", width);
    }
    var firstStart = FirstStartReport.of(op);
    if (firstStart.isPresent()) {
      return ValueText.cut(firstStart.get().summary(), width);
    }
    var impact = EventCodec.result(op.value()).impact();
    var parts = EventDetails.of(op).stream().map(one -> part(one, impact, width)).toList();
    return ValueText.cut(String.join(" ", parts), width);
  }

  private static String part(EventDetails.Detail detail, Impact impact, int width) {
    String label = ValueText.escape(detail.label(), width);
    var grudge = impact.grudges().get(detail.label());
    return grudge == null
        ? (label.isEmpty() ? "" : label + " ") + word(detail.value(), width)
        : shape(label, sides(grudge), width);
  }

  private static String shape(String name, List<String> sides, int width) {
    String description = ValueText.escape(String.join(" | ", sides), width);
    boolean isImplied = sides.isEmpty() || String.join("|", sides).equals(name);
    return isImplied ? name : name + " (" + description + ")";
  }

  /** Returns the two sides of a grudge that is a complete two-way partition, or else none. */
  private static List<String> sides(Map<String, List<String>> grudge) {
    var receivers = new LinkedHashMap<Set<String>, Set<String>>();
    grudge.forEach((node, from) ->
        receivers.computeIfAbsent(Set.copyOf(from), any -> new LinkedHashSet<>()).add(node));
    List<Set<String>> sides = List.copyOf(receivers.values());
    boolean areTwo =
        sides.size() == 2
            && List.copyOf(receivers.keySet()).equals(List.of(sides.get(1), sides.get(0)));
    return areTwo ? sides.stream().map(side -> String.join(" ", side)).toList() : List.of();
  }

  private static String word(@Nullable Object value, int width) {
    return value instanceof String text
        ? ValueText.escape(text, width)
        : ValueText.of(value, width);
  }

  private static String seen(String observation, boolean isIneffective) {
    if (ProbeReason.of(observation) == ProbeReason.AT_HEAL) {
      return "";
    }
    String seen = ValueText.escape(observation, Screen.COLUMNS * 2);
    return isIneffective && !seen.isEmpty() ? "not confirmed: " + seen : seen;
  }
}
