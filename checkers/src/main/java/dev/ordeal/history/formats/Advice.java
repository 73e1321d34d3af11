package dev.ordeal.history.formats;

import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Suggests the options for a file whose mapping is incomplete. A name proposes a meaning, and the
 * records must support it. If they support several fields, none is suggested.
 */
final class Advice {
  private static final String FUNCTION =
      "op|operation|cmd|command|method|action|fn|func|verb|kind|type|name";
  private static final String PROCESS =
      "client|thread|worker|process|proc|pid|tid|cid|session|conn|actor|goroutine|owner|holder|who";
  private static final String TIME = "time|timestamp|ts|t|at|ns|us|ms|nanos|micros|millis";
  private static final String START =
      "start\\w*|begin|began|call\\w*|invok\\w*|invocation"
          + "|sent|send|req|request\\w*|issued|submit\\w*|t0";
  private static final String END =
      "end|ended|return\\w*|ret|finish\\w*|complet\\w*|done"
          + "|recv|received|resp\\w*|reply|ack\\w*|t1";
  private static final String ID = "id|uuid|seq|no|xid|rid";

  private final Sample sample;
  private final Proposal proposal;

  private Advice(Sample sample, ImportOptions options) {
    this.sample = sample;
    proposal = new Proposal(sample, options);
  }

  /** Returns the lines that follow the description of a problem; empty if there is no advice. */
  static String of(Sample sample, ImportOptions options) {
    return new Advice(sample, options).text();
  }

  private String text() {
    List<String> functions =
        proposal
            .free(Meaning.F, Meaning.TYPE)
            .filter(name -> proposal.values(name).stream().allMatch(String.class::isInstance))
            .toList();
    Supplier<Stream<String>> known =
        () ->
            functions.stream()
                .filter(
                    name ->
                        mostly(
                            proposal.rows.stream()
                                .flatMap(row -> Stream.ofNullable(row.get(name)))
                                .toList(),
                            value -> Words.isFunction(value, proposal.signatures)));
    proposal.choose(Meaning.F, known.get(), FUNCTION);
    proposal.choose(Meaning.F, known.get(), ".*");
    if (proposal
        .choose(
            Meaning.F,
            functions.stream().filter(name -> !proposal.isImplied(name, Meaning.TYPE)),
            "op|operation|cmd|command|action")
        .isEmpty()) {
      return "";
    }
    var outcomes = new OutcomeAdvice(proposal);
    boolean hasEvents = outcomes.findEvents();
    String doubt = times(hasEvents);
    process(hasEvents);
    proposal.choose(Meaning.KEY, proposal.free(Meaning.KEY).filter(this::couldBeKey), ".*");
    var calls = outcomes.byFunction();
    outcomes.chooseFields(calls);
    new ValueAdvice(proposal, outcomes).map(calls);
    outcomes.ignoreRedundant();
    for (String f : calls.keySet()) {
      proposal
          .signatures
          .of(f)
          .filter(Signatures.Signature::isGuess)
          .ifPresent(meant -> proposal.add("--rename", f + "=" + meant.name()));
    }
    return proposal.arguments.isEmpty()
        ? doubt
        : "\nThe records support these options. Check that they match what the fields mean:\n  "
            + String.join(" ", proposal.arguments)
            + (doubt.isEmpty() ? trial() : doubt);
  }

  static boolean mostly(List<Object> values, Predicate<Object> test) {
    return !values.isEmpty() && 2 * values.stream().filter(test).count() >= values.size();
  }

  private String trial() {
    try {
      var preview =
          OpRecords.trial(
                  sample, sample.rows.subList(0, sample.consecutive), proposal.options, false)
              .preview();
      return "\nWith them, the first records become these operations:\n  "
          + String.join("\n  ", preview);
    } catch (IllegalArgumentException open) {
      return "\nThey leave this open: " + open.getMessage();
    }
  }

  private boolean isTime(String name) {
    List<Object> values = proposal.values(name);
    return !Words.has(name, ID + "|code|status|value|key|timeout|" + Words.DURATION)
        && values.stream().allMatch(value -> Timestamps.of(value) != null)
        && (values.stream().allMatch(value -> value.toString().contains(":"))
            || Words.has(
                name.substring(name.lastIndexOf('.') + 1), TIME + "|" + START + "|" + END));
  }

  /** Chooses the times, and returns a question if the records do not decide what they mean. */
  private String times(boolean hasEvents) {
    var times =
        proposal.free(Meaning.TIME, Meaning.START, Meaning.END).filter(this::isTime).toList();
    String start =
        proposal.isDeclared(Meaning.START)
            ? proposal.field(Meaning.START)
            : Proposal.only(times, START);
    String end =
        proposal.isDeclared(Meaning.END)
            ? proposal.field(Meaning.END)
            : Proposal.only(following(start, times), END);
    var plain = new ArrayList<>(times);
    plain.removeIf(name -> Words.has(name, START + "|" + END));
    plain.removeAll(List.of(start, end));
    if (hasEvents
        && (!proposal.choose(Meaning.TIME, plain.stream(), ".*").isEmpty()
            || start.isEmpty()
            || end.isEmpty())) {
      return "";
    }
    String duration = Proposal.only(proposal.free().toList(), Words.DURATION);
    String other = Proposal.only(plain, ".*");
    if (!hasEvents && (start.isEmpty() || end.isEmpty()) && !duration.isEmpty()) {
      var readings =
          !start.isEmpty()
              ? List.of(Meaning.START)
              : !end.isEmpty() || other.isEmpty()
                  ? List.of(Meaning.END)
                  : List.of(Meaning.START, Meaning.END);
      boolean isPair = !(start + end).isEmpty() && !other.isEmpty();
      if (!isPair || Durations.hasUnit(duration, proposal.values(duration))) {
        return duration(duration, (start + end).isEmpty() ? other : start + end, readings);
      }
    }
    start = start.isEmpty() ? other : start;
    end = end.isEmpty() ? other : end;
    if (!start.equals(end) && !start.isEmpty() && !end.isEmpty() && follows(start, end)) {
      proposal.set(Meaning.START, start);
      proposal.set(Meaning.END, end);
    }
    return "";
  }

  private List<String> following(String start, List<String> times) {
    return times.stream().filter(end -> follows(start, end)).toList();
  }

  private boolean follows(String start, String end) {
    return proposal.rows.stream()
        .allMatch(
            row -> {
              Number from = Timestamps.of(row.get(start));
              Number to = Timestamps.of(row.get(end));
              return from == null
                  || to == null
                  || to.doubleValue() <= 0
                  || from.doubleValue() <= to.doubleValue();
            });
  }

  /**
   * Chooses the unit of a duration, and whether the time beside it is the start or the end. With
   * too large a unit or the wrong end, the operations of a busy client overlap.
   */
  private String duration(String field, String time, List<Meaning> readings) {
    var clients = clients().filter(name -> Words.has(name, PROCESS)).toList();
    boolean hasUnit = Durations.hasUnit(field, proposal.values(field));
    for (String unit : hasUnit ? List.of("") : List.of(":s", ":ms", ":us", ":ns")) {
      ImportOptions timed = proposal.options.withField(Meaning.DURATION.word(), field + unit);
      var fitting =
          readings.stream()
              .filter(
                  meaning ->
                      (hasUnit && readings.size() == 1)
                          || clients.stream()
                              .anyMatch(
                                  client ->
                                      fits(client, timed.withField(meaning.word(), time), false)))
              .toList();
      if (!fitting.isEmpty()) {
        proposal.set(Meaning.DURATION, field + unit);
        if (fitting.size() == 1) {
          proposal.set(fitting.get(0), time);
          return "";
        }
        break;
      }
    }
    return ("\nThe records do not decide the times. Add %s if %s is when an operation began,"
            + " or else %s%s")
        .formatted(
            FieldMapping.option(Meaning.START, time),
            time,
            FieldMapping.option(Meaning.END, time),
            proposal.field(Meaning.DURATION).isEmpty()
                ? "; and " + FieldMapping.option(Meaning.DURATION, field + (hasUnit ? "" : ":UNIT"))
                : "");
  }

  private Stream<String> clients() {
    return proposal.isDeclared(Meaning.PROCESS)
        ? Stream.of(proposal.field(Meaning.PROCESS))
        : proposal.free(Meaning.PROCESS);
  }

  /** A request id pairs events too. Whole operations need no process, if their times are known. */
  private void process(boolean hasEvents) {
    var named = clients().filter(name -> Words.has(name, PROCESS)).toList();
    var fitting = named.stream().filter(name -> fits(name, proposal.options, hasEvents)).toList();
    proposal.choose(Meaning.PROCESS, fitting.stream(), "client");
    proposal.choose(
        Meaning.PROCESS,
        fitting.stream().filter(name -> !Words.has(name, Words.DESCRIPTIVE)),
        ".*");
    proposal.choose(Meaning.PROCESS, fitting.stream(), ".*");
    if (hasEvents) {
      var ids = clients().filter(name -> Words.has(name, ID + "|req|request")).toList();
      var pairs =
          named.stream()
              .flatMap(
                  client ->
                      ids.stream().filter(id -> !id.equals(client)).map(id -> client + "," + id));
      proposal.choose(
          Meaning.PROCESS,
          Stream.concat(ids.stream(), pairs)
              .filter(name -> fits(name, proposal.options, true))
              .limit(1),
          ".*");
    } else if (proposal.field(Meaning.PROCESS).isEmpty()
        && !proposal.signatures.needsProcesses()
        && fitting.isEmpty()
        && !(proposal.field(Meaning.START) + proposal.field(Meaning.DURATION)).isEmpty()
        && named.stream().noneMatch(name -> proposal.isImplied(name, Meaning.PROCESS))) {
      proposal.declare(Meaning.PROCESS.word(), "");
    }
  }

  /** Returns whether the operations that have equal values in a field do not overlap. */
  private boolean fits(String client, ImportOptions options, boolean hasEvents) {
    ImportOptions tried =
        options.withField("process", client).withField("error", "").withType("*", Type.OK);
    var kept = new HashSet<String>();
    tried.fields().values().forEach(names -> kept.addAll(FieldMapping.parts(names)));
    Stream.of(Meaning.F, Meaning.TYPE, Meaning.TIME, Meaning.START, Meaning.END)
        .map(proposal::field)
        .forEach(kept::add);
    var rows = new ArrayList<Sample.Row>();
    for (int i = 0; i < sample.consecutive; i++) {
      var fields = new LinkedHashMap<>(proposal.rows.get(i));
      fields.keySet().retainAll(kept);
      if (fields.containsKey(proposal.field(Meaning.F))
          || (OutcomeAdvice.isEvent(proposal, fields)
              && fields.keySet().containsAll(FieldMapping.parts(client)))) {
        rows.add(new Sample.Row(sample.rows.get(i).line(), fields, sample.rows.get(i).logged()));
      }
    }
    try {
      OpRecords.trial(new Sample(), rows, hasEvents ? tried : tried.withField("type", ""), true);
      return rows.stream()
          .allMatch(row -> row.fields().keySet().containsAll(FieldMapping.parts(client)));
    } catch (IllegalArgumentException overlap) {
      return false;
    }
  }

  private boolean couldBeKey(String name) {
    List<Object> values = proposal.values(name);
    String last = name.substring(name.lastIndexOf('.') + 1);
    return !Words.has(last, "idempotency|api|partition|routing")
        && (Words.has(last, "key|k|register|reg")
            || (values.stream().allMatch(String.class::isInstance)
                && Words.has(last, "object|obj|account|resource|path|url|lock|queue|counter")
                && values.size() < proposal.rows.size() / 2));
  }
}
