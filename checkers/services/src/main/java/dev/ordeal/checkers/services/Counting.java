package dev.ordeal.checkers.services;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.finalstate.Shortfall;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Counter;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.checkers.services.internal.FinalState;
import dev.ordeal.checkers.vocabulary.Reading;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Checks the reads of counters against the sums of their updates.
 *
 * <p>A read must include every update that was acknowledged before the read began. It must not
 * include an update that failed, or that began after the read ended. It may include any other
 * update. This gives each read a lower and an upper bound, and a read outside its bounds has a
 * short witness. Reads within their bounds can still contradict each other, so an exact counter
 * must also be linearizable.
 */
enum Counting {
  /** Checks only each node's state at the end of the run, so that replicas may lag until then. */
  DURABLE,
  /** Checks the bounds of each read and of each pair of reads. */
  BOUNDS,
  /** Checks linearizability. */
  EXACT;

  private static final Counter MODEL = new Counter();

  /** The search budget before pairs of reads are compared, or if there is no deadline. */
  private static final long BUDGET_STEPS = 1_000_000;

  Verdict judge(Reading reading) {
    var operations = ClientOperation.in(reading, "increment", "decrement", "add", "read");
    var updates = operations.stream().filter(operation -> !operation.f().equals("read")).toList();
    var finals = FinalState.phase(reading.plain(), updates);
    var tallies = tallies(operations);
    var findings = new Findings();
    tallies.forEach((key, tally) -> checkFinalState(key, tally, finals, findings));
    if (this != DURABLE && findings.isEmpty()) {
      tallies.forEach((key, tally) -> checkEveryRead(key, tally, findings));
    }
    if (!findings.isEmpty()) {
      // The findings count counters or reads, and a reader would take the number for increments.
      return Verdict.of(findings.verdict().anomalies());
    }
    var search = Linearizable.of(MODEL);
    Verdict order = this == EXACT ? search.budget(BUDGET_STEPS).judge(reading) : Verdict.valid();
    if (this == BOUNDS || order.validity() == Validity.UNKNOWN) {
      tallies.forEach((key, tally) -> checkPairsOfReads(key, tally, findings));
      if (!findings.isEmpty()) {
        return Verdict.of(findings.verdict().anomalies());
      }
    }
    if (order.validity() == Validity.UNKNOWN && Deadline.current() != Deadline.NONE) {
      order = search.judge(reading);
    }
    return order.validity() == Validity.INVALID
        ? order
        : withinBounds(reading, tallies, finals, order);
  }

  private Verdict withinBounds(
      Reading reading, Map<Object, Tally> tallies, FinalReads finals, Verdict order) {
    var updated = tallies.values().stream().filter(Tally::isAcknowledged).toList();
    if (updated.isEmpty()) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, "no increment was ever acknowledged");
    }
    var unread =
        updated.stream()
            .map(tally -> finalState(tally, finals).selected())
            .filter(deciding -> deciding.reads().isEmpty())
            .toList();
    if (!unread.isEmpty()) {
      return unread
          .get(0)
          .undecided(
              tallies.size() == 1
                  ? "whether an increment is lost"
                  : "whether an increment of %d of %d counters is lost"
                      .formatted(unread.size(), tallies.size()),
              "read succeeded");
    }
    if (order.validity() == Validity.UNKNOWN) {
      return order;
    }
    if (this == DURABLE) {
      var errors = new HiddenErrors(reading.plain(), tallies.values());
      for (var counter : tallies.entrySet()) {
        Tally tally = counter.getValue();
        var wrong = errors.of(tally, finalState(tally, finals).deciding());
        if (wrong.isPresent()) {
          return Verdict.unknown(
              Gap.Cause.CHECK_UNDECIDED,
              explanation(counter.getKey(), tally, wrong.get(), tally.gap(wrong.get()))
                  + ". Indeterminate updates may hide that error in the final reads: check every"
                  + " read with withinBounds(), or spread the updates with named()");
        }
      }
    }
    String reason =
        (this == DURABLE ? "every deciding read" : "every read")
            + " is a possible sum of the updates";
    return new Verdict(Validity.VALID, List.of(), reason, order.evidence(), Map.of(), Map.of())
        .withStats(Map.of("counters", (long) tallies.size()));
  }

  private static Map<Object, Tally> tallies(List<ClientOperation> operations) {
    var tallies = new LinkedHashMap<Object, Tally>();
    for (ClientOperation operation : operations) {
      Budget.spend(1);
      var tally = tallies.computeIfAbsent(operation.key(), any -> new Tally());
      if (!operation.f().equals("read")) {
        tally.update(operation, amount(operation));
      } else if (operation.isOk()) {
        tally.read(operation);
      }
    }
    return tallies;
  }

  private static long amount(ClientOperation update) {
    var call = new Call(update.invoke().process(), update.f(), update.input(), false, null);
    return MODEL.role(call) instanceof Role.Add add ? add.amount() : 0;
  }

  private static FinalState finalState(Tally tally, FinalReads finals) {
    return FinalState.of(finals, tally.reads(), read -> !tally.isWrong(read));
  }

  /** An update is lost or repeated if all nodes are wrong. If only some are, they diverge. */
  private static void checkFinalState(
      Object key, Tally tally, FinalReads finals, Findings findings) {
    var state = finalState(tally, finals);
    var shortfall = Shortfall.in(state.deciding(), tally::isWrong);
    if (shortfall.isEmpty()) {
      state
          .lasting(Tally::count)
          .ifPresent(two -> findings.add(key, divergent(key, state, two.one(), two.other(), "")));
      return;
    }
    ClientOperation last = shortfall.get().missing();
    var right = shortfall.get().holding();
    if (right.isPresent()) {
      findings.add(key, divergent(key, state, right.get(), last, ", but " + bound(tally, last)));
      return;
    }
    String name = tally.isLow(last) ? "lost-increment" : "repeated-increment";
    findings.add(key, name, () -> outOfBounds(name, key, tally, last));
    state.deciding().stream()
        .filter(
            other -> Math.abs(Tally.count(other) - Tally.count(last)) > tally.leeway(other, last))
        .findFirst()
        .ifPresent(other -> findings.add(key, divergent(key, state, other, last, "")));
  }

  /** Checks all reads. One that is only temporarily wrong may come from a lagging replica. */
  private static void checkEveryRead(Object key, Tally tally, Findings findings) {
    tally.reads().stream()
        .filter(tally::isWrong)
        .findFirst()
        .ifPresent(read -> {
          String name =
              tally.isLow(read) || tally.isEverTaken() ? "stale-read" : "repeated-increment";
          findings.add(key, name, () -> outOfBounds(name, key, tally, read));
        });
  }

  /** Checks that the updates between any two reads can explain the difference of their counts. */
  private static void checkPairsOfReads(Object key, Tally tally, Findings findings) {
    for (boolean isLow : List.of(true, false)) {
      String name = isLow || tally.isEverTaken() ? "stale-read" : "repeated-increment";
      tally.contradiction(isLow).ifPresent(gap -> findings.add(key, jump(name, key, gap, isLow)));
    }
  }

  private static Anomaly jump(String name, Object key, Tally.Gap gap, boolean isLow) {
    ClientOperation before = Objects.requireNonNull(gap.before());
    String because =
        "%s%s returns %d after %s returned %d, which is too %s for the updates in between"
            .formatted(
                counter(key),
                gap.after().who(),
                Tally.count(gap.after()),
                before.who(),
                Tally.count(before),
                isLow ? "low" : "high");
    var witness = ClientOperation.witness(gap.shown());
    return new Anomaly(name, because, witness, List.of(), gap.after().response());
  }

  private static Anomaly divergent(
      Object key, FinalState state, ClientOperation one, ClientOperation other, String bound) {
    String because =
        "%s%s returns %d and %s returns %d, %s%s"
            .formatted(
                counter(key),
                state.reader(one),
                Tally.count(one),
                state.reader(other),
                Tally.count(other),
                state.when(other),
                bound);
    var witness = ClientOperation.witness(Stream.of(one, other));
    return new Anomaly(Shortfall.DIVERGENT, because, witness, List.of(), other.response());
  }

  private static Anomaly outOfBounds(String name, Object key, Tally tally, ClientOperation read) {
    var gap = tally.gap(read);
    var witness = ClientOperation.witness(Stream.concat(gap.shown(), Stream.of(read)));
    return new Anomaly(
        name, explanation(key, tally, read, gap), witness, List.of(), read.response());
  }

  private static String explanation(Object key, Tally tally, ClientOperation read, Tally.Gap gap) {
    ClientOperation before = gap.before();
    ClientOperation after = gap.after();
    String end =
        after.response().index() == read.response().index()
            ? "this read"
            : after.who() + " of " + Tally.count(after);
    return "%s%s returns %d, but %s%s"
        .formatted(
            counter(key),
            read.who(),
            Tally.count(read),
            bound(tally, read),
            before == null
                ? ""
                : "; the count goes wrong between p%d's earlier read of %d and %s"
                    .formatted(before.invoke().process(), Tally.count(before), end));
  }

  private static String bound(Tally tally, ClientOperation read) {
    return tally.isLow(read)
        ? "the acknowledged updates add up to at least " + tally.bound(read)
        : "the updates until then add up to at most " + tally.bound(read);
  }

  private static String counter(Object key) {
    return key.equals(ClientOperation.ONLY) ? "" : "counter " + key + ": ";
  }
}
