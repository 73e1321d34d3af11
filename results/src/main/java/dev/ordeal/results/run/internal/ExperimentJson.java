package dev.ordeal.results.run.internal;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Outage;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Entry;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Session;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.fields.PlainFields;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.results.run.CorruptRunException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes and reads {@code experiments.json}. */
public final class ExperimentJson {
  private static final int MAX_BYTES = 64 << 20;

  private ExperimentJson() {}

  /** Returns the content of the file. */
  public static String print(ExperimentLog log) {
    var json = new LinkedHashMap<String, Object>();
    json.put("version", RunJson.VERSION);
    json.put("command", log.command());
    log.shard().ifPresent(shard -> json.put("shard", shard.text()));
    json.put("acceptances", log.acceptances().stream().map(ExperimentJson::plain).toList());
    json.put(
        "exclusions",
        log.exclusions().stream().map(one -> plain(one.experiments(), one.reason())).toList());
    if (!log.losses().isEmpty()) {
      json.put("losses", new TreeMap<>(log.losses()));
    }
    json.put("experiments", log.entries().stream().map(ExperimentJson::plain).toList());
    json.put("sessions", log.sessions().stream().map(ExperimentJson::plain).toList());
    return Json.print(json);
  }

  /** Returns the result of an experiment as plain data. */
  public static Map<String, Object> plain(ExperimentRow row) {
    var json = new LinkedHashMap<String, Object>();
    json.put("name", row.name());
    json.put("status", PlainFields.word(row.status()));
    json.put("symptoms", row.symptoms().stream().map(Symptom::text).toList());
    json.put("detail", Secrets.redact(row.detail()));
    json.put("notes", row.notes().stream().map(Secrets::redact).toList());
    json.put("reached", row.reached());
    json.put("command", row.command());
    row.attempt().ifPresent(any -> json.put("session", row.session()));
    return json;
  }

  private static Map<String, Object> plain(Acceptance acceptance) {
    var json = plain(acceptance.experiments(), acceptance.reason());
    json.put("symptom", acceptance.symptom().text());
    return json;
  }

  private static Map<String, Object> plain(NamePattern experiments, String reason) {
    var json = new LinkedHashMap<String, Object>();
    json.put("experiments", experiments.text());
    json.put("reason", Secrets.redact(reason));
    return json;
  }

  private static Map<String, Object> plain(Entry entry) {
    var json = new LinkedHashMap<String, Object>();
    json.put("name", entry.name());
    json.put("target", entry.target());
    json.put("command", entry.command());
    entry
        .omission()
        .ifPresent(one -> {
          json.put("omitted", PlainFields.word(one.reason()));
          json.put("because", Secrets.redact(one.text()));
        });
    return json;
  }

  private static Map<String, Object> plain(Session session) {
    var json = new LinkedHashMap<String, Object>();
    json.put("number", session.number());
    json.put("error", Secrets.redact(session.error()));
    session.failedControl().ifPresent(folder -> json.put("failed_control", folder));
    json.put("attempts", session.attempts().stream().map(ExperimentJson::plain).toList());
    return json;
  }

  private static Map<String, Object> plain(Attempt attempt) {
    var json = new LinkedHashMap<String, Object>();
    json.put("experiment", attempt.experiment());
    json.put("position", attempt.position());
    json.put("start_ns", attempt.start().toNanos());
    json.put("duration_ns", attempt.duration().toNanos());
    json.put("ending", PlainFields.word(attempt.ending()));
    json.put("detail", Secrets.redact(attempt.detail()));
    json.put("notes", attempt.notes().stream().map(Secrets::redact).toList());
    if (!attempt.goals().equals(Goals.NONE)) {
      json.put("goals", plain(attempt.goals()));
    }
    return json;
  }

  private static Map<String, Object> plain(Goals goals) {
    var json = new LinkedHashMap<String, Object>();
    json.put("service", goals.service());
    json.put("declared", goals.declared().stream().map(PlainFields::word).toList());
    json.put("reactions", goals.seen().stream().map(ExperimentJson::plain).toList());
    goals.outage().map(Outage::value).ifPresent(fields -> json.put("outage", fields));
    return json;
  }

  private static Map<String, Object> plain(Reaction reaction) {
    var json = new LinkedHashMap<String, Object>();
    json.put("kind", PlainFields.word(reaction.kind()));
    json.put("node", reaction.node());
    json.put("time_ns", reaction.time().toNanos());
    return json;
  }

  /** Reads the file, or throws a {@link CorruptRunException}. */
  public static ExperimentLog read(Path file) {
    return RunJson.read(
        file,
        MAX_BYTES,
        fields ->
            new ExperimentLog(
                fields.objects("experiments", ExperimentJson::entry),
                fields.objects("sessions", ExperimentJson::session),
                fields.objects(
                    "acceptances",
                    one ->
                        new Acceptance(
                            pattern(one), Symptom.parse(one.text("symptom")), one.text("reason"))),
                fields.objects(
                    "exclusions", one -> new Exclusion(pattern(one), one.text("reason"))),
                fields.maybe("shard", PlainFields::text).map(Shard::parse),
                fields.text("command"),
                fields
                    .maybe("losses", (all, name) -> all.entries(name, PlainFields::count))
                    .orElse(Map.of())));
  }

  private static NamePattern pattern(PlainFields fields) {
    return new NamePattern(fields.text("experiments"));
  }

  private static Entry entry(PlainFields fields) {
    return new Entry(
        fields.text("name"),
        fields.text("target"),
        fields.text("command"),
        fields.maybe(
            "omitted",
            (all, name) -> new Omission(all.constant(name, Reason.class), all.text("because"))));
  }

  private static Session session(PlainFields fields) {
    return new Session(
        fields.count("number"),
        fields.objects("attempts", ExperimentJson::attempt),
        fields.text("error"),
        fields.maybe("failed_control", PlainFields::text));
  }

  private static Attempt attempt(PlainFields fields) {
    return new Attempt(
        fields.text("experiment"),
        fields.count("position"),
        fields.nanos("start_ns"),
        fields.nanos("duration_ns"),
        fields.constant("ending", Ending.class),
        fields.text("detail"),
        fields.texts("notes"),
        fields.maybeObject("goals").map(ExperimentJson::goals).orElse(Goals.NONE));
  }

  /** An outage has the fields of its event in the history. */
  private static Optional<Outage> outage(PlainFields fields) {
    return EventCodec.decode(
        Op.invoke(EventCodec.function(Outage.class), fields.map()).withProcess(Op.NEMESIS),
        Outage.class);
  }

  private static Goals goals(PlainFields fields) {
    String service = fields.text("service");
    return new Goals(
        service,
        fields.constants("declared", Goal.class),
        fields.objects(
            "reactions",
            one ->
                new Reaction(
                    InjectionId.NONE,
                    one.constant("kind", Reaction.Kind.class),
                    service,
                    one.text("node"),
                    one.nanos("time_ns"))),
        fields.maybeObject("outage").flatMap(ExperimentJson::outage));
  }
}
