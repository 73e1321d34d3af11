package dev.ordeal.history.formats.internal.advice;

import static dev.ordeal.history.formats.internal.advice.Proposal.only;
import static dev.ordeal.history.formats.internal.advice.Sample.values;

import dev.ordeal.history.formats.internal.mapping.Durations;
import dev.ordeal.history.formats.internal.mapping.FieldMapping;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.mapping.Words;
import dev.ordeal.history.formats.internal.syntax.Timestamps;
import java.util.Map;

/** Proposes the fields that hold the time of an event, or the start and end of an operation. */
final class TimeAdvice {
  private static final String TIME = "time|timestamp|ts|t|at|ns|us|ms|nanos|micros|millis";
  private static final String START =
      "start\\w*|begin|began|call\\w*|invo[kc]\\w*|sen[td]|req|request\\w*|issued|submit\\w*|t0";
  private static final String END =
      "end|ended|ret(urn\\w*)?|finish\\w*|complet\\w*|done"
          + "|recv|received|resp\\w*|reply|ack\\w*|t1";

  private final Sample sample;
  private final Proposal proposal;

  /** Whether invocations and completions have separate records. */
  private final boolean hasEvents;

  TimeAdvice(Sample sample, Proposal proposal, boolean hasEvents) {
    this.sample = sample;
    this.proposal = proposal;
    this.hasEvents = hasEvents;
  }

  /** Returns the time in a field, or NaN if it has none. */
  static double time(Map<String, Object> row, String field) {
    Number time = Timestamps.of(row.get(field));
    return time == null ? Double.NaN : time.doubleValue();
  }

  private boolean isTime(String name) {
    return !Words.has(name, Advice.ID + "|code|status|value|key|timeout|" + Words.DURATION)
        && sample.count(name, value -> Timestamps.of(value) == null) == 0
        && (sample.count(name, value -> ("" + value).contains(":")) > 0
            || Words.has(Words.last(name), TIME + "|" + START + "|" + END));
  }

  void propose() {
    var times = proposal.free().stream().filter(this::isTime).toList();
    String start = proposal.fieldOr("start", only(times, START));
    String end =
        proposal.fieldOr(
            "end", only(times.stream().filter(one -> follows(start, one)).toList(), END));
    String plain =
        only(times.stream().filter(name -> !Words.has(name, START + "|" + END)).toList(), ".+");
    String first = start.isEmpty() ? plain : start;
    String last = end.isEmpty() ? plain : end;
    String duration =
        proposal.fieldOr("duration", only(proposal.free(), Words.DURATION, "duration|elapsed"));
    if (hasEvents && !plain.isEmpty()) {
      proposal.set("time", plain);
    } else if (!first.isEmpty() && !last.isEmpty() && !first.equals(last) && follows(first, last)) {
      proposal.set("start", first);
      proposal.set("end", last);
    } else if (!duration.isEmpty() && !hasEvents) {
      proposal.set(start.isEmpty() ? "end" : "start", start.isEmpty() ? end : start);
      if (Durations.hasUnit(duration, values(sample.rows, duration))) {
        proposal.set("duration", duration);
      } else {
        proposal.ask(
            FieldMapping.option(Meaning.DURATION, duration + ":UNIT") + ", with ns, us, ms or s");
      }
      if (!plain.isEmpty() && first.equals(last)) {
        proposal.ask(
            FieldMapping.option(Meaning.START, plain)
                + (" if " + plain + " is when an operation began, or else ")
                + FieldMapping.option(Meaning.END, plain));
      }
    } else if (times.size() > 1) {
      proposal.ask("which of " + FieldMapping.names(times.stream()) + " are the start and the end");
    }
  }

  /** An operation that never ended may have the end 0 or -1. */
  private boolean follows(String start, String end) {
    return sample.rows.stream()
        .noneMatch(row -> 0 < time(row, end) && time(row, end) < time(row, start));
  }
}
