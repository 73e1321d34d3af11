package dev.ordeal.results.run.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Phase.Part;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.fields.PlainFields;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts conclusions to and from plain JSON data. */
final class ConclusionJson {
  private ConclusionJson() {}

  static Map<String, @Nullable Object> plain(Conclusion conclusion) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("version", RunJson.VERSION);
    json.put("outcome", conclusion.outcome().word());
    json.put("message", conclusion.message());
    if (conclusion.outcome() == Outcome.HARNESS_FAILURE) {
      json.put("broken_checker", conclusion.isBrokenChecker());
    }
    json.put("suppressed", conclusion.suppressed());
    json.put("ended", conclusion.ended().toString());
    if (!conclusion.phases().isEmpty()) {
      json.put("phases", PhaseJson.plain(conclusion.phases()));
    }
    if (!conclusion.figures().isEmpty()) {
      json.put("figures", conclusion.figures().stream().map(MetricJson::plain).toList());
    }
    conclusion.verdict().ifPresent(verdict -> json.put("verdict", plain(verdict)));
    return json;
  }

  private static Map<String, @Nullable Object> plain(Verdict verdict) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("validity", word(verdict.validity()));
    json.put("reason", verdict.reason());
    json.put("anomalies", verdict.anomalies().stream().map(ConclusionJson::plain).toList());
    if (!verdict.counts().isEmpty()) {
      var counts = new LinkedHashMap<String, @Nullable Object>();
      verdict.counts().forEach((name, count) -> counts.put(name, plain(count)));
      json.put("counts", counts);
    }
    json.put("evidence", plain(verdict.evidence()));
    var stats = new LinkedHashMap<String, @Nullable Object>();
    verdict.stats().forEach((name, value) -> stats.put(name, Json.plain(value)));
    json.put("stats", stats);
    var parts = new LinkedHashMap<String, @Nullable Object>();
    verdict.parts().forEach((name, part) -> parts.put(name, plain(part)));
    json.put("parts", parts);
    return json;
  }

  private static Map<String, Long> plain(Verdict.Count count) {
    return Map.of(count.exact() ? "exactly" : "at_least", count.number());
  }

  private static Map<String, @Nullable Object> plain(Anomaly anomaly) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("name", anomaly.name());
    json.put("because", anomaly.because());
    json.put("witness", anomaly.witness().stream().map(ConclusionJson::plain).toList());
    if (!anomaly.argument().isEmpty()) {
      json.put("argument", anomaly.argument());
    }
    int breaks = anomaly.witness().indexOf(anomaly.breaks());
    if (breaks < anomaly.witness().size() - 1) {
      json.put("breaks", breaks);
    }
    return json;
  }

  private static Map<String, @Nullable Object> plain(Op op) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("index", op.index());
    json.put("time", op.time());
    json.put("process", op.process());
    json.put("type", word(op.type()));
    json.put("f", op.f());
    if (op.value() != null) {
      json.put("value", op.value());
    }
    if (op.error() != null) {
      json.put("error", op.error());
    }
    return json;
  }

  private static Map<String, @Nullable Object> plain(Evidence evidence) {
    var operations = new LinkedHashMap<String, @Nullable Object>();
    evidence
        .operations()
        .forEach((f, tally) -> {
          var counts = new LinkedHashMap<String, @Nullable Object>();
          counts.put("invoked", tally.invoked());
          counts.put("ok", tally.ok());
          counts.put("fail", tally.fail());
          counts.put("info", tally.info());
          operations.put(f, counts);
        });
    var faults = new LinkedHashMap<String, @Nullable Object>();
    evidence
        .faults()
        .forEach((f, tally) -> {
          var counts = new LinkedHashMap<String, @Nullable Object>();
          counts.put("applied", tally.applied());
          counts.put("bit", tally.bit());
          counts.put("healed", tally.healed());
          counts.put("in_flight", tally.inFlight());
          if (!tally.unprobed().isEmpty()) {
            counts.put("unprobed", tally.unprobed().stream().map(ConclusionJson::plain).toList());
          }
          faults.put(f, counts);
        });
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("operations", operations);
    json.put("faults", faults);
    json.put("gaps", evidence.gaps());
    if (!evidence.gaps().isEmpty() || !evidence.causes().isEmpty()) {
      json.put("gap_causes", evidence.causes().stream().map(ConclusionJson::plain).toList());
    }
    if (!evidence.notes().isEmpty()) {
      json.put("notes", evidence.notes());
    }
    if (!evidence.noteKinds().isEmpty()) {
      var kinds = new LinkedHashMap<String, @Nullable Object>();
      evidence.notes().stream()
          .filter(evidence.noteKinds()::containsKey)
          .forEach(note -> kinds.put(note, word(evidence.kindOf(note)).replace('_', '-')));
      json.put("note_kinds", kinds);
    }
    if (!evidence.obligations().isEmpty()) {
      json.put("obligations", evidence.obligations().stream().map(ConclusionJson::plain).toList());
    }
    return json;
  }

  static Map<String, Object> plain(Obligation obligation) {
    var json = new LinkedHashMap<String, Object>();
    json.put("kind", word(obligation.kind()));
    json.put("subject", obligation.subject());
    json.put("status", word(obligation.status()).replace('_', '-'));
    json.put("detail", obligation.detail());
    json.put("codes", obligation.codes());
    return json;
  }

  static Map<String, Object> plain(Gap gap) {
    var json = new LinkedHashMap<String, Object>();
    json.put("cause", gap.cause().code());
    json.put("subject", gap.subject());
    json.put("function", gap.function());
    json.put("part", word(gap.part()));
    json.put("text", gap.text());
    return json;
  }

  private static Map<String, @Nullable Object> plain(Evidence.Span span) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("from_ns", span.from().toNanos());
    span.to().ifPresent(to -> json.put("to_ns", to.toNanos()));
    return json;
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  static Conclusion conclusion(PlainFields fields) {
    return new Conclusion(
        fields.constant("outcome", Outcome.class),
        fields.maybeObject("verdict").map(ConclusionJson::verdict),
        fields.text("message"),
        fields.texts("suppressed"),
        fields.instant("ended"),
        PhaseJson.phases(fields),
        MetricJson.metrics(fields),
        fields.maybe("broken_checker", PlainFields::flag).orElse(false));
  }

  private static Verdict verdict(PlainFields fields) {
    return new Verdict(
        fields.constant("validity", Verdict.Validity.class),
        fields.objects("anomalies", ConclusionJson::anomaly),
        fields.text("reason"),
        evidence(fields.object("evidence")),
        fields.entries("stats", PlainFields::plain),
        fields.entries("parts", (parts, name) -> verdict(parts.object(name))),
        fields.plain("counts") == null
            ? Map.of()
            : fields.entries("counts", (all, name) -> count(all.object(name))));
  }

  private static Verdict.Count count(PlainFields fields) {
    return fields.plain("exactly") == null
        ? Verdict.Count.atLeast(fields.number("at_least"))
        : Verdict.Count.exactly(fields.number("exactly"));
  }

  private static Anomaly anomaly(PlainFields fields) {
    List<Op> witness = fields.objects("witness", ConclusionJson::op);
    List<String> argument = fields.maybeTexts("argument").orElse(List.of());
    String name = fields.text("name");
    String because = fields.text("because");
    if (!fields.has("breaks")) {
      return new Anomaly(name, because, witness, argument);
    }
    int at = fields.count("breaks");
    if (at < 0 || at >= witness.size()) {
      at = fields.malformed("breaks", "a valid index into a list of size " + witness.size(), 0);
    }
    return new Anomaly(name, because, witness, argument, witness.get(at));
  }

  private static Op op(PlainFields fields) {
    return new Op(
        fields.count("index"),
        fields.number("time"),
        fields.count("process"),
        fields.constant("type", Op.Type.class),
        fields.text("f"),
        fields.plain("value"),
        fields.plain("error"));
  }

  private static Evidence evidence(PlainFields fields) {
    return new Evidence(
        fields.entries("operations", (all, f) -> tally(all.object(f))),
        fields.entries("faults", (all, f) -> faultTally(all.object(f))),
        fields.texts("gaps"),
        fields.maybeTexts("notes").orElse(List.of()),
        fields.plain("gap_causes") == null
            ? List.of()
            : fields.objects("gap_causes", ConclusionJson::gap),
        fields.plain("note_kinds") == null
            ? Map.of()
            : fields.entries(
                "note_kinds", (all, note) -> all.constant(note, Evidence.NoteKind.class)),
        fields.plain("obligations") == null
            ? List.of()
            : fields.objects("obligations", ConclusionJson::obligation));
  }

  static Obligation obligation(PlainFields fields) {
    return new Obligation(
        fields.constant("kind", Obligation.Kind.class),
        fields.text("subject"),
        fields.constant("status", Obligation.Status.class),
        fields.text("detail"),
        fields.texts("codes"));
  }

  static Gap gap(PlainFields fields) {
    return new Gap(
        fields.constant("cause", Gap.Cause.class),
        fields.text("function"),
        fields.constant("part", Part.class),
        fields.text("text"),
        fields.text("subject"));
  }

  private static Evidence.Tally tally(PlainFields fields) {
    return new Evidence.Tally(
        fields.count("invoked"), fields.count("ok"), fields.count("fail"), fields.count("info"));
  }

  private static Evidence.FaultTally faultTally(PlainFields fields) {
    return new Evidence.FaultTally(
        fields.count("applied"),
        fields.count("bit"),
        fields.count("healed"),
        fields.count("in_flight"),
        fields.plain("unprobed") == null
            ? List.of()
            : fields.objects("unprobed", ConclusionJson::span));
  }

  private static Evidence.Span span(PlainFields fields) {
    return new Evidence.Span(fields.nanos("from_ns"), fields.maybe("to_ns", PlainFields::nanos));
  }
}
