package dev.ordeal.results.report.internal.diagnosis;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the episode after which a system first stopped working, or first showed an anomaly.
 *
 * @param episodes those that began before the end of the witness; not empty
 */
public record Onset(History history, Anomaly anomaly, List<Episode> episodes) {

  /**
   * The position of an episode.
   *
   * @param isOpen whether the evidence fits the later episodes too
   */
  public record Found(int index, boolean isOpen) {}

  /** Applies the rules, the one with the most direct evidence first. */
  public Found find() {
    for (var rule : List.of(unrecovered(), failedRestart(), outage())) {
      if (rule.isPresent()) {
        return new Found(rule.getAsInt(), false);
      }
    }
    return afterWitnessBegan();
  }

  private IntStream indexes() {
    return IntStream.range(0, episodes.size());
  }

  /** Returns the episode after which a check of the recovery began, and never passed. */
  private OptionalInt unrecovered() {
    int last = episodes.size() - 1;
    int from = episodes.get(last).first().began().position();
    boolean hasFailed =
        Events.next(history, from, RunEvent.RecoveryCheck.class) < history.size()
            && Events.next(history, from, Recovered.class) == history.size();
    // A check may pass while a rare operation fails, and finds a loss only when it reads.
    boolean isEarlier = outage().orElse(last) < last || anomaly.isDataLoss();
    return hasFailed && !isEarlier ? OptionalInt.of(last) : OptionalInt.empty();
  }

  /**
   * Returns the first crash of a node of the witness since that node last served a client. A sweep
   * goes on to crash a node that cannot start at the points of its failing starts.
   */
  private OptionalInt failedRestart() {
    var inWitness = anomaly.witness().stream().map(Op::index).collect(Collectors.toSet());
    var last =
        episodes.stream()
            .flatMap(one -> one.faults().stream())
            .filter(fault -> inWitness.contains(fault.injection().index()))
            .findFirst();
    if (last.isEmpty()) {
      return OptionalInt.empty();
    }
    List<String> nodes = last.get().targets().nodes();
    int injected = last.get().injection().index();
    long worked =
        Requests.in(history).involving(nodes).where(at -> at < injected).lastSuccessBegan();
    return indexes()
        .filter(i ->
            episodes.get(i).faults().stream()
                .anyMatch(one -> one.equals(last.get()) || isCrash(one, nodes, worked)))
        .findFirst();
  }

  private static boolean isCrash(AppliedFault fault, List<String> nodes, long after) {
    return fault.isCrash()
        && fault.targets().nodes().equals(nodes)
        && fault.applied().time() > after;
  }

  /**
   * For an outage, returns the first episode since the last success of the failing functions that
   * was not followed by a period without errors.
   */
  private OptionalInt outage() {
    List<Op> all = invocations();
    var failed = all.stream().filter(op -> history.outcome(op.index()) != Op.Type.OK).toList();
    // The witness of an outage may also show the last operation that succeeded.
    if (failed.isEmpty() || (failed.size() < all.size() && !anomaly.name().equals("no-progress"))) {
      return OptionalInt.empty();
    }
    var served = ClientNodes.in(history);
    var nodes = failed.stream().flatMap(op -> served.nodeOf(op.process()).stream()).toList();
    Requests there = Requests.in(history).involving(nodes);
    Set<String> functions = failed.stream().map(Op::f).collect(Collectors.toSet());
    Requests alike = there.where(at -> functions.contains(history.f(at)));
    long worked = alike.where(at -> at < failed.get(0).index()).lastSuccessBegan();
    Requests since = there.where(at -> history.time(at) > worked);
    return indexes()
        .filter(i -> nextBegan(i) > worked && !worksAfter(i, since, worked))
        .findFirst();
  }

  private long nextBegan(int index) {
    return index + 1 < episodes.size() ? episodes.get(index + 1).began() : Long.MAX_VALUE;
  }

  /** Looks at the operations that ran wholly between an episode and the next. */
  private boolean worksAfter(int index, Requests requests, long worked) {
    long from = episodes.get(index).ended();
    long to = nextBegan(index);
    Requests between =
        requests
            .where(at -> history.time(at) >= from)
            .where(at -> history.partner(at) >= 0 && history.time(history.partner(at)) < to);
    return (!between.isEmpty() || worked >= from) && !between.hasFailure();
  }

  /** Returns the invocations of the clients' operations in the witness, in order. */
  private List<Op> invocations() {
    return anomaly.witness().stream()
        .filter(op -> !op.isNemesis() && op.index() >= 0 && op.index() < history.size())
        .map(op -> op.type().completes() ? history.partner(op.index()) : op.index())
        .filter(at -> at >= 0)
        .map(history::get)
        .sorted(Comparator.comparingInt(Op::index))
        .toList();
  }

  /** Returns the episode in which the witness began, or else the next, or else the last. */
  private Found afterWitnessBegan() {
    long began = invocations().stream().findFirst().map(this::causeOf).orElse(Long.MAX_VALUE);
    boolean isAfterAll = episodes.stream().allMatch(one -> end(one) < began);
    long from = isAfterAll ? firstListed().orElse(began) : began;
    var first = indexes().filter(i -> end(episodes.get(i)) >= from).findFirst();
    return new Found(first.orElse(episodes.size() - 1), first.isPresent());
  }

  /** Returns the last time at which an episode can affect an operation that begins then. */
  private long end(Episode episode) {
    if (anomaly.isDataLoss()) {
      // A write that follows a crash is not lost in it.
      return episode.faults().stream()
          .mapToLong(one -> (one.isCrash() ? one.applied() : one.healed()).time())
          .max()
          .orElseThrow();
    }
    int from = episode.first().began().position();
    int recovered =
        episode.step().isEmpty() ? history.size() : Events.next(history, from, Recovered.class);
    return recovered < history.size() ? history.time(recovered) : episode.ended();
  }

  /** Returns when the first operation began whose id the violating result lists. */
  private OptionalLong firstListed() {
    // After a loss, the result lists the ids that remain.
    if (anomaly.isDataLoss() || !(anomaly.breaks().value() instanceof Collection<?> ids)) {
      return OptionalLong.empty();
    }
    var listed = ids.stream().map(String::valueOf).collect(Collectors.toSet());
    return history
        .invocations()
        .filter(at -> history.value(at) != null && listed.contains("" + history.value(at)))
        .mapToLong(history::time)
        .findFirst();
  }

  /**
   * Returns when the witness began, or for a lost element, when the youngest element was added that
   * disappeared with it. A fault that damages a file also loses elements that are much older.
   */
  private long causeOf(Op first) {
    Op read = anomaly.breaks();
    if (!anomaly.isDataLoss() || !(read.value() instanceof Collection<?>) || read.index() < 0) {
      return first.time();
    }
    long seen = first.time();
    for (int at = read.index() - 1; at > first.index() && seen == first.time(); at--) {
      boolean isRead = history.type(at) == Op.Type.OK && history.f(at).equals(read.f());
      if (isRead && history.value(at) instanceof Collection<?> elements) {
        if (new HashSet<Object>(elements).contains(first.value())) {
          seen = history.time(history.partner(at));
        } else if (history.partner(at) > history.partner(first.index())) {
          read = history.get(at);
        }
      }
    }
    long youngest = youngestMissing(first, read);
    return Math.max(seen, mayDestroyDataAfter(youngest) ? youngest : first.time());
  }

  /** Otherwise the elements were lost one after another, as they are behind a dead consumer. */
  private boolean mayDestroyDataAfter(long time) {
    return episodes.stream()
        .filter(one -> end(one) >= time)
        .limit(1)
        .flatMap(one -> one.faults().stream())
        .anyMatch(one -> one.isCrash() || one.losesDiskData() || one.point().isPresent());
  }

  private long youngestMissing(Op first, Op read) {
    var kept = new HashSet<Object>(read.value() instanceof Collection<?> all ? all : List.of());
    int invocation = history.partner(read.index());
    var adds =
        Requests.in(history)
            .of(first.f())
            .succeeded()
            .where(at -> history.partner(at) < invocation);
    // The values of other workloads are not elements.
    boolean areElements = adds.invocations().anyMatch(at -> kept.contains(history.value(at)));
    return adds.invocations()
        .filter(at -> areElements && !kept.contains(history.value(at)))
        .mapToLong(history::time)
        .max()
        .orElse(first.time());
  }
}
