package dev.ordeal.harness.internal.run.cut;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkProof;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.execute.Execution;
import dev.ordeal.harness.internal.run.execute.Executor;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Cuts the links on whose use a verdict still depends. That happens after the run and under a new
 * load, which is not checked, so that a fault outside the plan cannot cause an anomaly.
 */
public final class LinkCuts {
  private static final Duration LONGEST_PER_SUBJECT = Duration.ofMinutes(10);
  private static final Set<Gap.Cause> DOUBTS =
      Set.of(Gap.Cause.LINK_UNMEASURED, Gap.Cause.LINK_UNVERIFIED);

  private LinkCuts() {}

  /**
   * Returns the facts with the results of the cuts, or empty if the verdict needs none.
   *
   * @param problems receives the error that ended the cuts early, if any
   */
  public static Optional<RecordedFacts> run(
      TrialSettings settings,
      Cluster cluster,
      Execution execution,
      Verdict verdict,
      List<String> problems) {
    RecordedFacts facts = execution.facts();
    var subjects = doubted(facts, verdict, cluster);
    if (subjects.isEmpty() || verdict.validity() == Validity.INVALID) {
      return Optional.empty();
    } else if (VerdictPolicy.isStuck(verdict)) {
      String why = "the system did not recover, so no cut could test it";
      var untested =
          subjects.keySet().stream().map(one -> new LinkProof(one, LinkProof.Method.NONE, why));
      return Optional.of(LinkProof.addedTo(facts, untested.toList()));
    }
    var work = new WorkLog();
    var plan = new CutPlan(subjects, settings, work);
    try {
      var limit = LONGEST_PER_SUBJECT.multipliedBy(subjects.size());
      Executor.runUnchecked(
          settings.followUp(plan, limit, pace(execution.history())), cluster, work::add);
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | AssertionError failure) {
      problems.add("could not " + plan.text() + " after the run: " + failure);
    }
    return Optional.of(LinkProof.addedTo(facts, plan.results()));
  }

  /**
   * Returns the factor for half the rate that the system sustained, including its time to catch up.
   * Behind a growing backlog, an effect would never be steady.
   */
  private static double pace(History history) {
    int last = history.size() - 1;
    return 0.5 * history.time(FinalHeal.position(history).orElse(last)) / history.time(last);
  }

  /** Returns the links of each subject that has no evidence either way, unless that is waived. */
  private static Map<String, Set<Link>> doubted(
      RecordedFacts facts, Verdict verdict, Cluster cluster) {
    var links = LinkFacts.in(facts).orElse(LinkFacts.NONE);
    var callers = links.callers();
    var subjects = new TreeMap<String, Set<Link>>();
    for (LinkProof proof : LinkProof.in(facts)) {
      if (!proof.holds()
          && proof.observation().isEmpty()
          && has(verdict, DOUBTS, proof.subject())) {
        subjects.put(proof.subject(), of(callers.getOrDefault(proof.subject(), List.of())));
      }
    }
    if (has(verdict, Set.of(Gap.Cause.LINK_UNMEASURED), LinkFacts.CLIENTS)
        && LinkProof.in(facts).stream()
            .noneMatch(
                one -> one.subject().equals(LinkFacts.CLIENTS) && !one.observation().isEmpty())) {
      subjects.put(LinkFacts.CLIENTS, ofClients(links, cluster));
    }
    return subjects;
  }

  private static boolean has(Verdict verdict, Set<Gap.Cause> causes, String subject) {
    return verdict.evidence().causes().stream()
        .anyMatch(gap -> causes.contains(gap.cause()) && gap.subject().equals(subject));
  }

  private static Set<Link> of(List<LinkUse> uses) {
    return uses.stream().map(use -> new Link(use.from(), use.to())).collect(Collectors.toSet());
  }

  /** Includes the unused links, to which a client could fail over. A backend may list none. */
  private static Set<Link> ofClients(LinkFacts links, Cluster cluster) {
    var uses = links.uses().stream().filter(use -> use.from().equals(LinkFacts.CLIENTS)).toList();
    return uses.isEmpty()
        ? cluster.nodes().stream()
            .map(node -> new Link(LinkFacts.CLIENTS, node.name()))
            .collect(Collectors.toSet())
        : of(uses);
  }
}
