package dev.ordeal.results.report.internal;

import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Recovery.Load;
import dev.ordeal.checkers.Recovery.OfKind;
import dev.ordeal.checkers.Recovery.Outage;
import dev.ordeal.results.report.internal.text.Screen;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Formats the availability, latency and recovery metrics of a verdict. */
public final class RecoveryText {
  private static final int NAME_WIDTH = 30;

  /** With this many free lines, a third line of recovery times rarely displaces another metric. */
  private static final int AMPLE_ROOM = 11;

  private RecoveryText() {}

  /** Adds the metrics under faults and after heals. Adds nothing for a run without faults. */
  static void add(Screen screen, Recovery recovery, UnaryOperator<String> names, int room) {
    if (!recovery.kinds().isEmpty()) {
      screen.paragraph("recovery:    ", recovered(recovery, names), room >= AMPLE_ROOM ? 3 : 2);
      screen.paragraph(
          "worst node:  ", recovery.worstNode().map(RecoveryText::worst).orElse(""), 1);
      screen.paragraph("with faults: ", underFaults(recovery), 2);
    }
  }

  /** Adds the throughput and latency of the fault-free periods. */
  static void addBaseline(Screen screen, Recovery recovery) {
    screen.paragraph("baseline:    ", baseline(recovery), 1);
  }

  /** Returns the texts of all metrics by label, without shortening them. */
  public static Map<String, String> all(Recovery recovery, UnaryOperator<String> names) {
    var texts = new LinkedHashMap<String, String>();
    if (!recovery.kinds().isEmpty()) {
      texts.put("recovery", recovered(recovery, names));
      texts.put("worst node", recovery.worstNode().map(RecoveryText::worst).orElse(""));
      texts.put("with faults", underFaults(recovery));
    }
    texts.put("baseline", baseline(recovery));
    return texts;
  }

  private static String baseline(Recovery recovery) {
    var text = new StringBuilder();
    recovery
        .calmThroughput()
        .ifPresent(rate ->
            text.append(
                String.format(Locale.ROOT, "%.0f successful operations/s without faults", rate)));
    if (!text.isEmpty()) {
      recovery
          .calm()
          .latency()
          .ifPresent(latency ->
              text.append("; latency p50 ")
                  .append(words(latency.p50()))
                  .append(", p99 ")
                  .append(words(latency.p99())));
    }
    return text.toString();
  }

  private static String worst(Map.Entry<String, Recovery.Wait> node) {
    Recovery.Wait wait = node.getValue();
    return ValueText.escape(node.getKey(), NAME_WIDTH)
        + (wait.end().isPresent() ? " recovered after " : " had not recovered after ")
        + words(wait.length());
  }

  /** Formats the worst recovery times of each fault kind. */
  private static String recovered(Recovery recovery, UnaryOperator<String> names) {
    String text =
        "worst time from heal to first success: "
            + each(recovery, names, OfKind::firstOk, OfKind::returned);
    return recovery.calmThroughput().isEmpty()
        ? text
        : text
            + "; to 90 % of baseline throughput: "
            + each(recovery, names, OfKind::throughput, OfKind::regained);
  }

  private static String each(
      Recovery recovery,
      UnaryOperator<String> names,
      Function<OfKind, Optional<Duration>> time,
      Function<OfKind, Integer> times) {
    return recovery.kinds().entrySet().stream()
        .map(entry -> {
          OfKind kind = entry.getValue();
          int seen = times.apply(kind);
          String name = names.apply(entry.getKey()) + " ";
          String part =
              seen == kind.injected()
                  ? ""
                  : " (seen after " + seen + " of " + kind.injected() + " faults)";
          return name + time.apply(kind).map(worst -> words(worst) + part).orElse("not observed");
        })
        .collect(Collectors.joining(", "));
  }

  private static String underFaults(Recovery recovery) {
    var texts = new ArrayList<String>();
    String tolerance =
        recovery.faultToleranceRate().isEmpty()
            ? ""
            : String.format(
                Locale.ROOT, ", ratio %.2f", recovery.faultToleranceRate().getAsDouble());
    texts.add(
        share(recovery.storm())
            + " of operations succeeded (baseline "
            + share(recovery.calm())
            + tolerance
            + ")");
    texts.add("p99 latency " + p99(recovery.storm()) + " (baseline " + p99(recovery.calm()) + ")");
    recovery
        .longest()
        .map(Outage::length)
        .ifPresent(longest -> texts.add("longest time without a success " + words(longest)));
    return String.join("; ", texts);
  }

  /**
   * Formats, for each kind of fault, the share of the operations that began during it and
   * succeeded. Returns an empty string for a single kind, which the line {@code with faults:}
   * already covers.
   */
  public static String succeeded(Recovery recovery, UnaryOperator<String> names) {
    if (recovery.kinds().size() < 2) {
      return "";
    }
    return recovery.kinds().entrySet().stream()
        .filter(kind -> kind.getValue().storm().operations() > 0)
        .map(kind -> share(kind.getValue().storm()) + " during " + names.apply(kind.getKey()))
        .collect(Collectors.joining(", "))
        .replaceFirst(" during ", " of operations during ");
  }

  private static String share(Load load) {
    return load.share().isEmpty()
        ? "n/a"
        : String.format(Locale.ROOT, "%.1f %%", 100 * load.share().getAsDouble());
  }

  private static String p99(Load load) {
    return load.latency().map(latency -> words(latency.p99())).orElse("n/a");
  }

  /**
   * Formats a duration with two to four digits: {@code 2.1 ms}, {@code 350 ms}, {@code 1.204 s}.
   */
  public static String words(Duration duration) {
    double millis = duration.toNanos() / 1e6;
    if (millis >= 999.5) {
      return String.format(Locale.ROOT, "%.3f s", millis / 1000);
    }
    return String.format(Locale.ROOT, millis < 9.95 ? "%.1f ms" : "%.0f ms", millis);
  }
}
