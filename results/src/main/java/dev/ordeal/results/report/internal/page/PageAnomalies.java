package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.anomalies.internal.AnomalyKind;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.judge.Suspects;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.internal.contents.PrintedOps;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.LossSuspects;
import dev.ordeal.results.report.internal.diagnosis.OddResponses;
import dev.ordeal.results.report.internal.diagnosis.WitnessCycle;
import dev.ordeal.results.report.internal.text.Suspect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Converts anomalies to data for the HTML report: their explanations and their witnesses. */
final class PageAnomalies {
  /** The maximum number of anomalies in a report. */
  static final int MOST = 100;

  private static final int MOST_OPS = 200;
  private static final int WORDS = 2_000;
  private static final int VALUE = 160;

  private PageAnomalies() {}

  /**
   * Returns the anomalies as plain data.
   *
   * @param cycles the dependency cycles of the verdict
   * @param blame returns the fault or the experiment that caused an anomaly
   */
  static List<Map<String, @Nullable Object>> of(
      List<Anomaly> anomalies,
      List<Cycle> cycles,
      FaultTimeline timeline,
      Function<Anomaly, Optional<Suspect>> blame) {
    var responses = new OddResponses(timeline.history(), anomalies);
    return anomalies.stream()
        .limit(MOST)
        .map(anomaly -> one(anomaly, cycles, timeline, blame.apply(anomaly), responses))
        .toList();
  }

  private static Map<String, @Nullable Object> one(
      Anomaly anomaly,
      List<Cycle> cycles,
      FaultTimeline timeline,
      Optional<Suspect> suspect,
      OddResponses responses) {
    var suspects = LossSuspects.of(timeline.history(), anomaly, timeline.faults());
    var data = new LinkedHashMap<String, @Nullable Object>();
    data.put("name", ValueText.escape(anomaly.name(), WORDS));
    data.put("because", lines(anomaly.because()));
    var kind = AnomalyTable.named(anomaly.name());
    data.put("meaning", kind.map(AnomalyKind::explained).orElse(""));
    data.put("causes", kind.map(one -> responses.causes(anomaly, one)).orElse(""));
    responses.hint(anomaly).ifPresent(hint -> data.put("hint", hint));
    data.put(
        "argument",
        anomaly.argument().stream()
            .limit(MOST_OPS)
            .map(step -> ValueText.message(step, WORDS))
            .toList());
    var origin = Origin.of(timeline.history(), anomaly);
    data.put("origin", origin.map(Origin::plain).orElse(null));
    data.put("bars", bars(anomaly, origin));
    data.put(
        "suspects",
        suspects.faults().stream().map(fault -> PageOps.micros(fault.began().time())).toList());

    data.put("culprit", suspect.filter(Suspect::isCulprit).map(Suspect::text).orElse(""));
    data.put("suspect", suspect.filter(one -> !one.isCulprit()).map(Suspect::text).orElse(""));
    data.put("cycle", cycle(anomaly, cycles));
    data.put("notation", PrintedOps.of(anomaly.witness().stream().limit(MOST_OPS).toList()));
    return data;
  }

  /** Escapes an explanation but keeps its line breaks, since it may quote a log. */
  private static String lines(String text) {
    return ValueText.cut(
        text.lines().map(line -> ValueText.message(line, WORDS)).collect(Collectors.joining("\n")),
        WORDS);
  }

  /** Returns the edges of the anomaly's dependency cycle; empty if it has none. */
  private static List<Map<String, Object>> cycle(Anomaly anomaly, List<Cycle> cycles) {
    var shown = anomaly.witness().stream().map(Op::index).collect(Collectors.toSet());
    return cycles.stream()
        .filter(cycle -> cycle.steps().stream().allMatch(s -> shown.contains(s.transaction())))
        .findFirst()
        .or(() -> WitnessCycle.of(anomaly))
        .map(cycle -> cycle.steps().stream().map(PageAnomalies::plain).toList())
        .orElse(List.of());
  }

  private static Map<String, Object> plain(Cycle.Step step) {
    return Map.of(
        "at",
        step.transaction(),
        "reason",
        step.reason().name().toLowerCase(Locale.ROOT).replace('_', ' '),
        "because",
        ValueText.escape(step.because(), WORDS));
  }

  /** Returns one bar per operation of the witness, from invocation to completion where present. */
  static List<Map<String, @Nullable Object>> bars(Anomaly anomaly, Optional<Origin> origin) {
    var bars = new ArrayList<Map<String, @Nullable Object>>();
    var open = new HashMap<Integer, Map<String, @Nullable Object>>();
    List<Op> suspects = Suspects.of(anomaly);
    // The times of a file may be those of a logical clock, which whole microseconds would merge.
    long[] times = anomaly.witness().stream().mapToLong(Op::time).distinct().toArray();
    boolean isFine = LongStream.of(times).map(PageOps::micros).distinct().count() < times.length;
    for (Op op :
        anomaly.witness().stream().filter(op -> !op.isNemesis()).limit(MOST_OPS).toList()) {
      var bar = op.type() == Type.INVOKE ? null : open.remove(op.process());
      if (bar == null) {
        bar = begun(op);
        bars.add(bar);
      }
      if (op.type() == Type.INVOKE) {
        open.put(op.process(), bar);
      } else {
        bar.put("to", PageOps.micros(op.time()));
        bar.put("end", op.type().name().toLowerCase(Locale.ROOT));
        // An excerpt of a list cannot show that an id is missing from it.
        boolean isCounted = anomaly.isDataLoss() || Observers.isObservation(op.f());
        var count = origin.filter(any -> isCounted).flatMap(one -> one.countIn(op));
        bar.put("output", count.orElseGet(() -> PageOps.result(op)));
      }
      if (isFine) {
        bar.put(op.type() == Type.INVOKE ? "from" : "to", op.time() / 1000.0);
      }
      if (suspects.contains(op)) {
        bar.put("breaks", true);
      }
    }
    return bars;
  }

  private static Map<String, @Nullable Object> begun(Op op) {
    var bar = new LinkedHashMap<String, @Nullable Object>();
    bar.put("at", op.index());
    bar.put("process", op.process());
    bar.put("f", ValueText.escape(op.f(), VALUE));
    bar.put("from", PageOps.micros(op.time()));
    bar.put("input", op.type() == Type.INVOKE ? ValueText.of(op.value(), VALUE) : "");
    return bar;
  }
}
