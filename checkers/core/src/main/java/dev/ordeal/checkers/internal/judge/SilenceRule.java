package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.EndedCall;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.events.RunEvent.Released;
import dev.ordeal.checkers.internal.events.SilencedCall;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.facts.UndetectableSilences;
import dev.ordeal.checkers.internal.rules.Doubt;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.Op;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Doubts the operations that a hang on a silenced connection may have held up, if the connection's
 * packets were still acknowledged. TCP keep-alive or {@code TCP_USER_TIMEOUT} would have ended a
 * real silence, and Ordeal cannot see whether the client uses them. A user who knows that it does
 * not can waive the finding for that link, and gets the violations back.
 *
 * <p>A hang may explain a stuck system and undone work. It cannot explain a stall that preceded the
 * silence. If an observer shows the anomaly, the hang must be between two services, and the work
 * must not have been due before the silence.
 */
final class SilenceRule {
  private final RunFacts facts;
  private final List<Anomaly> found;
  private final FaultWindows windows;

  /** The position at which the last check that the system passed began, or 0. */
  private final int checked;

  /** The time that work gets, in nanoseconds; 0 if it is unknown. */
  private final long allowance;

  private SilenceRule(RunFacts facts, List<Anomaly> found) {
    this.facts = facts;
    this.found = found;
    windows = facts.timeline().windows();
    checked = PassedCheck.in(facts.history()).stream().mapToInt(PassedCheck::began).max().orElse(0);
    allowance =
        Math.max(
            facts.recovery().toNanos(),
            FinalWindow.in(facts.history()).map(FinalWindow::allowance).orElse(0L));
  }

  /** Returns a doubt for each link that was still silent when the anomalies were found. */
  static List<Doubt> doubts(List<Anomaly> found, RunFacts facts) {
    var links = new LinkedHashSet<>(UndetectableSilences.in(facts.recorded()).links());
    int heal = FinalHeal.position(facts.history()).orElse(Integer.MAX_VALUE);
    Events.all(facts.history(), Released.class)
        .filter(released -> released.op().index() > heal)
        .flatMap(released -> released.event().calls().stream())
        .map(EndedCall::call)
        .filter(SilencedCall::isUndetectable)
        .forEach(call -> links.add(call.link()));
    if (links.isEmpty()) {
      return List.of();
    }
    var rule = new SilenceRule(facts, found);
    return links.stream().flatMap(rule::doubts).toList();
  }

  private Stream<Doubt> doubts(Link link) {
    Op began = beginning(link);
    Predicate<Anomaly> mayExplain =
        anomaly ->
            found.contains(anomaly)
                && VerdictPolicy.mayBeDueToHang(anomaly)
                && !(Blame.isStall(anomaly) && anomaly.breaks().index() < began.index());
    Predicate<Anomaly> isObserved = anomaly -> Observers.isObservation(anomaly.breaks().f());
    Predicate<Anomaly> hasActions =
        anomaly -> anomaly.witness().stream().anyMatch(SilenceRule::isLoad);
    Function<Anomaly, Gap> finding = finding(link, facts);
    var ofClients = new Doubt(_ -> true, mayExplain.and(isObserved.negate()), finding);
    if (link.from().equals(Link.CLIENTS)) {
      return Stream.of(ofClients);
    }
    return Stream.of(
        ofClients,
        new Doubt(op -> isLoad(op) && !wasDue(op, began), mayExplain.and(isObserved), finding),
        new Doubt(
            op -> Observers.isObservation(op.f()), mayExplain.and(hasActions.negate()), finding));
  }

  private static boolean isLoad(Op op) {
    return !op.isNemesis() && !Observers.isObservation(op.f());
  }

  /** Returns the op at which a link may first have been silenced. */
  private Op beginning(Link link) {
    var silences = silences(link, facts);
    return facts.history().get(silences.isEmpty() ? 0 : silences.getFirst().began().position());
  }

  /** Returns the faults that silenced a link, in either direction. */
  static List<AppliedFault> silences(Link link, RunFacts facts) {
    var directions = List.of(link, new Link(link.to(), link.from()));
    return facts.timeline().faults().stream()
        .filter(fault ->
            FaultTraits.has(
                fault.kind(), fault.request().parameters(), FaultTrait.SILENCES_CONNECTIONS))
        .filter(fault -> !Collections.disjoint(fault.targets().links(), directions))
        .toList();
  }

  /** Returns whether an action has passed a check, or had its time before a silence began. */
  private boolean wasDue(Op op, Op silence) {
    int end = op.type().completes() ? op.index() : facts.history().partner(op.index());
    if (end < 0 || facts.history().type(end) == Op.Type.INFO) {
      // The request may have arrived at any later time.
      return false;
    }
    long ended = facts.history().time(end);
    return end < checked
        || (allowance > 0
            && ended + allowance <= silence.time()
            && !windows.meet(ended, ended + allowance));
  }

  /** Returns the finding that replaces an anomaly which a hang on a link may explain. */
  static Function<Anomaly, Gap> finding(Link link, RunFacts facts) {
    String subject =
        LinkFacts.in(facts.recorded()).orElse(LinkFacts.NONE).subject(link.from(), link.to());
    String text =
        "The check found %s, but a silenced connection of %s was still open. Its packets could not"
            + " be dropped, so TCP keep-alive and TCP_USER_TIMEOUT could not end it.";
    return anomaly ->
        Gap.of(
            Gap.Cause.SILENCE_UNDETECTABLE, subject, text.formatted(anomaly.name(), link.name()));
  }
}
