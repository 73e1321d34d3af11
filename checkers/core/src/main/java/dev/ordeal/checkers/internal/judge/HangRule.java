package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.NodeAnomalies;
import dev.ordeal.checkers.internal.catalogue.AnomalyTrait;
import dev.ordeal.checkers.internal.events.EndedCall;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent.Release;
import dev.ordeal.checkers.internal.events.RunEvent.Released;
import dev.ordeal.checkers.internal.events.SilencedCall;
import dev.ordeal.checkers.internal.events.Stall;
import dev.ordeal.checkers.internal.events.TimeoutSettings;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.finalstate.OtherNames;
import dev.ordeal.checkers.internal.progress.Liveness;
import dev.ordeal.checkers.internal.rules.Doubt;
import dev.ordeal.checkers.internal.rules.Ruling;
import dev.ordeal.checkers.internal.rules.StepRule;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports what a system was stuck in before the harness freed it. A hung call explains the stalls
 * of its check, and replaces them. The checker reports the damage that remained afterwards.
 */
public final class HangRule {
  /** The name of the anomaly. */
  public static final String HUNG_CALL = "hung-call";

  private final RunFacts facts;
  private final Waivers waivers;
  private final List<Anomaly> anomalies = new ArrayList<>();
  private final List<Doubt> doubts = new ArrayList<>();
  private final Set<String> otherNames = new LinkedHashSet<>();
  private final Set<Gap> gaps = new LinkedHashSet<>();

  private HangRule(RunFacts facts, Waivers waivers) {
    this.facts = facts;
    this.waivers = waivers;
  }

  /** Returns the verdict with the anomalies and findings of the releases, and their doubts. */
  static Ruling addedTo(Verdict verdict, RunFacts facts, Waivers waivers) {
    var rule = new HangRule(facts, waivers);
    Events.all(facts.history(), Release.class)
        .forEach(one ->
            facts
                .history()
                .completion(one.op())
                .ifPresent(done -> rule.check(one.event(), done, verdict)));
    Verdict all = verdict;
    Collections.reverse(rule.anomalies);
    for (var alike : grouped(rule.anomalies, Anomaly::name).values()) {
      Collections.reverse(alike);
      all = NodeAnomalies.addedTo(all, alike);
    }
    all = all.withEvidence(Evidence.missing(List.copyOf(rule.gaps)));
    return new Ruling(OtherNames.add(all, rule.otherNames), rule.doubts);
  }

  /** Returns whether an anomaly might end if the system is freed. */
  public static boolean mayEndWithHang(Anomaly anomaly) {
    return VerdictPolicy.mayBeDueToHang(anomaly);
  }

  /** Returns whether the anomaly of a name means that only a restart may free the system. */
  public static boolean isStall(String anomaly) {
    return AnomalyTrait.LIVENESS.isOf(anomaly) && !anomaly.equals(HUNG_CALL);
  }

  /** Returns whether a call on a link leads to neither an anomaly nor a finding. */
  public static boolean isHarmless(EndedCall one, String link, Waivers waivers) {
    return one.isAbandoned() || waivers.cover(undecided(link, List.of(one)));
  }

  private static <T> Map<String, List<T>> grouped(List<T> all, Function<T, String> key) {
    return all.stream()
        .collect(
            Collectors.groupingBy(
                key, LinkedHashMap::new, Collectors.toCollection(ArrayList::new)));
  }

  private void check(Release release, Op done, Verdict later) {
    Released result = EventCodec.decode(done, Released.class).orElseThrow();
    EventCodec.failure(done)
        .ifPresent(why ->
            gaps.add(new Gap(Cause.STILL_STUCK, "The hung calls could not be ended: " + why)));
    var links = LinkFacts.in(facts.recorded()).orElse(LinkFacts.NONE);
    Function<EndedCall, String> link = one -> links.subject(one.call().from(), one.call().to());
    // A waiver of the finding also covers a proven hang, as long as the system works.
    var hung =
        result.calls().stream()
            .filter(EndedCall::isHung)
            .filter(one -> !release.hasPassed() || !isHarmless(one, link.apply(one), waivers))
            .toList();
    if (!hung.isEmpty()) {
      grouped(hung, link).forEach((name, calls) -> add(hungCall(name, calls, done), calls));
      otherNames.add(Liveness.NO_PROGRESS);
      release.stalls().forEach(stall -> otherNames.add(stall.name()));
    } else if (release.stalls().isEmpty()) {
      var doubtful =
          result.calls().stream().filter(one -> !release.hasPassed() || !one.isAbandoned());
      grouped(doubtful.toList(), link).forEach((name, calls) -> gaps.add(undecided(name, calls)));
    } else {
      release.stalls().forEach(stall -> add(anomaly(stall, done), result.calls()));
    }
    if (release.restarts() && result.restarted().isEmpty()) {
      mayHideLoss("The applications could not be restarted and checked again");
    } else if (release.restarts() && (isStuck(later) || isUnrecovered(later))) {
      mayHideLoss(
          "The system was still stuck after a restart of " + String.join(", ", result.restarted()));
    } else if (!hung.isEmpty() && !isStuck(later) && isUnrecovered(later)) {
      mayHideLoss("The system was not seen to recover after its hung calls were ended");
    }
  }

  private static boolean isStuck(Verdict verdict) {
    return verdict.anomalies().stream().map(Anomaly::name).anyMatch(AnomalyTrait.LIVENESS::isOf);
  }

  /** The finding about a step describes the time before the release. */
  private boolean isUnrecovered(Verdict verdict) {
    var ofSteps = StepRule.check(facts).causes();
    return VerdictPolicy.findings(verdict).stream()
        .anyMatch(gap -> gap.cause() == Cause.NODE_NOT_RECOVERED && !ofSteps.contains(gap));
  }

  private void mayHideLoss(String why) {
    gaps.add(new Gap(Cause.STILL_STUCK, why + ", so the hang may hide lost data."));
  }

  /** Adds an anomaly, which is in doubt if keep-alive could have ended each of its causes. */
  private void add(Anomaly anomaly, List<EndedCall> causes) {
    anomalies.add(anomaly);
    if (causes.stream().allMatch(cause -> cause.call().isUndetectable())) {
      for (EndedCall cause : causes) {
        var finding = SilenceRule.finding(cause.call().link(), facts);
        doubts.add(new Doubt(anomaly.witness()::contains, anomaly::equals, finding));
      }
    }
  }

  /** Positions outside a damaged history stand for the release. */
  private Anomaly anomaly(Stall stall, Op done) {
    Function<Integer, Op> op = at -> at >= 0 && at < done.index() ? facts.history().get(at) : done;
    var witness =
        Stream.concat(stall.witness().stream(), Stream.of(stall.breaks())).map(op).distinct();
    return new Anomaly(
        stall.name(), stall.because(), witness.toList(), List.of(), op.apply(stall.breaks()));
  }

  private Anomaly hungCall(String link, List<EndedCall> calls, Op done) {
    var witness = new ArrayList<Op>();
    SilenceRule.silences(calls.getFirst().call().link(), facts).stream()
        .filter(fault -> fault.began().position() < done.index())
        .reduce((earlier, later) -> later.isConfirmed() || !earlier.isConfirmed() ? later : earlier)
        .ifPresent(fault -> witness.add(facts.history().get(fault.began().position())));
    witness.add(done);
    String thread =
        calls.get(0).thread().map(name -> ", and blocked the thread \"" + name + "\"").orElse("");
    return new Anomaly(
        HUNG_CALL,
        "%s%s. Set %s, or raise the recovery time above it"
            .formatted(described(link, calls), thread, TimeoutSettings.of(calls.get(0))),
        witness);
  }

  private static Gap undecided(String link, List<EndedCall> calls) {
    return Gap.of(
        Cause.CONNECTIONS_HUNG,
        link,
        "The client may hang, or may have given up without closing: "
            + described(link, calls)
            + ".");
  }

  /** Names in capitals sort before those of unseen requests. */
  private static String described(String link, List<EndedCall> calls) {
    SilencedCall shown =
        calls.stream()
            .map(EndedCall::call)
            .min(Comparator.comparing(SilencedCall::request))
            .orElseThrow();
    String others =
        calls.size() == 1 ? "" : " (%d requests were waiting there)".formatted(calls.size());
    return "%s on %s still had no response after %s%s"
        .formatted(shown.request(), link, Notation.moment(shown.age().toNanos()), others);
  }
}
