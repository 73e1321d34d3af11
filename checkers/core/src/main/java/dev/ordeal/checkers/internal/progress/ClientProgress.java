package dev.ordeal.checkers.internal.progress;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.progress.Liveness.Legal;
import dev.ordeal.checkers.internal.progress.Liveness.Unserved;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Requires every client to complete one function in the final phase. It implements the public
 * checker {@code Progress}: {@link Starvation} selects the clients, and {@link Liveness} decides
 * about each.
 *
 * @param what what the function requests, for messages
 */
public record ClientProgress(String f, String what, Kind kind) {
  /** Which clients a correct system may leave unserved while it serves others. */
  public enum Kind {
    /** None. */
    PLAIN,
    /** Those of a standby, and any in a history without a final phase. */
    REFUSABLE,
    /** Those of a standby, and those that lose the competition for a resource. */
    CONTENDED
  }

  /** Returns the verdict on a history. */
  public Verdict check(History history) {
    Requests all = Requests.in(history).of(f);
    int heal = EndPhase.begin(history).orElse(-1);
    if (heal < 0) {
      return withoutFinalPhase(all);
    }
    return EventCodec.failure(history.get(heal))
        .map(why -> Verdict.unknown(Gap.Cause.FINAL_STATE_UNKNOWN, "the final heal failed: " + why))
        .orElseGet(() -> check(all, heal));
  }

  /** A history needs no final phase if no fault is active and every process was served. */
  private Verdict withoutFinalPhase(Requests all) {
    if (!EndPhase.isCalm(all.history())) {
      return EndPhase.untold("whether every client gets " + what);
    }
    var first = kind == Kind.REFUSABLE ? null : new Starvation(all, -1).waiting().firstEntry();
    if (first == null) {
      return EarlierPhase.skippedUnlessFailed(all.history(), this::check);
    }
    int times = first.getValue().size();
    return EndPhase.untold(
        "p%d requested %s %d %s without success; whether it ever gets it"
            .formatted(first.getKey(), what, times, times == 1 ? "time" : "times"));
  }

  private Verdict check(Requests all, int heal) {
    var clients = new Starvation(all, heal);
    var starved = clients.starved();
    long late = (long) clients.waiting().size() - starved.size();
    var exemptions = new ArrayList<String>();
    if (kind != Kind.PLAIN && clients.served() > 0 && !starved.isEmpty()) {
      exempt(
              starved,
              clients.atStandby(f),
              "their nodes rejected the requests, as a standby node would")
          .ifPresent(exemptions::add);
      if (kind == Kind.CONTENDED) {
        exempt(
                starved,
                clients.outrun(),
                "other processes were still acquiring it when the recovery time ended")
            .ifPresent(exemptions::add);
      }
    }
    var stats = new LinkedHashMap<String, Long>();
    stats.put("satisfied", clients.served());
    stats.put("unsatisfied", (long) starved.size());
    stats.put("retired", clients.retired());
    stats.put("late", late);
    Verdict verdict =
        starved.isEmpty() ? withoutStarvation(clients, exemptions) : decide(all, heal, starved);
    return verdict.withStats(stats);
  }

  /** Removes the exempt processes, and returns a sentence about them. */
  private Optional<String> exempt(
      Map<Integer, Requests> starved, IntPredicate isExempt, String why) {
    var exempt = starved.keySet().stream().filter(isExempt::test).toList();
    exempt.forEach(starved::remove);
    return exempt.stream()
        .map(process -> "p" + process)
        .reduce((left, right) -> left + ", " + right)
        .map(who -> "%s did not get %s in the final phase: %s.".formatted(who, what, why));
  }

  private Verdict decide(Requests all, int heal, Map<Integer, Requests> starved) {
    var liveness = new Liveness(all, Legal.NOTHING, heal, FinalWindow.in(all.history()));
    var byNode = all.after(heal).by(all::node);
    var anomalies = new ArrayList<Anomaly>();
    var findings = new ArrayList<Gap>();
    starved.forEach((process, own) -> {
      String failure = "p%d did not get %s after the final heal".formatted(process, what);
      Requests peers = byNode.getOrDefault(all.node(own.first()), own);
      liveness.decide(new Unserved("", failure, own, peers), anomalies::add, findings::add);
    });
    return anomalies.isEmpty()
        ? Verdict.unknown(findings.get(0).cause(), findings.get(0).text())
        : Verdict.of(anomalies);
  }

  private Verdict withoutStarvation(Starvation clients, List<String> exemptions) {
    if (clients.served() == 0) {
      String why =
          clients.waiting().isEmpty() && clients.retired() == 0
              ? "no process invoked " + f + " in the final phase"
              : "every " + f + " that was invoked early enough in the final phase is indeterminate";
      return Verdict.unknown(Gap.Cause.FINAL_STATE_UNKNOWN, why);
    }
    String reason = clients.served() + " processes completed " + f + " in the final phase";
    var exempt =
        Obligation.open(Obligation.Kind.OPERATION, f + " by every client")
            .notApplicable(String.join(" ", exemptions));
    var evidence = Evidence.of(exemptions.isEmpty() ? List.of() : List.of(exempt));
    return new Verdict(Validity.VALID, List.of(), reason, evidence, Map.of(), Map.of());
  }
}
