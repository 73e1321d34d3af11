package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.facts.internal.shared.RecordedFacts;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.timeline.internal.shared.PlanMarks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Notes on the links at the end of a run, about defects that a valid verdict may have missed. */
final class LinkAudit implements AutoCloseable {
  /** A younger request is likely still within its timeout. */
  private static final Duration SUSPICIOUS = Duration.ofSeconds(3);

  private final TrialSettings settings;
  private final Cluster cluster;

  /** Begins the audit, before the setup hooks and the first operation. */
  LinkAudit(TrialSettings settings, Cluster cluster) {
    this.settings = settings;
    this.cluster = cluster;
  }

  /** Returns what the run must show about its links. */
  List<Obligation> obligations() {
    return List.of();
  }

  /** Returns the facts with the measurements of a run that has reached its end. */
  RecordedFacts addedTo(RecordedFacts facts, History history) {
    return facts.with("links", of(cluster, history, settings.faults().kinds()));
  }

  @Override
  public void close() {}

  /** Returns the notes. The cluster must still be open. */
  static List<String> of(Cluster cluster, History history, Map<String, String> kinds) {
    var notes = new ArrayList<String>();
    if (kinds.containsKey("silence") || kinds.containsKey("lose-responses")) {
      cluster.capability(Traffic.class).ifPresent(all -> notes.addAll(hung(all.unanswered())));
    }
    var services = cluster.capability(Services.class);
    // Only a plan with an agenda is expected to cover the links between services.
    if (services.isPresent()
        && history.stream().anyMatch(op -> op.isNemesis() && op.f().equals(PlanMarks.AGENDA))) {
      var disturbed =
          FaultTimeline.of(history, kinds).faults().stream()
              .flatMap(fault -> fault.targets().links().stream())
              .map(link -> new Link(link.from(), link.to()))
              .collect(Collectors.toSet());
      notes.addAll(spared(cluster, services.get().all(), disturbed));
    }
    return notes;
  }

  static List<String> hung(Map<Link, List<Duration>> unanswered) {
    var links = new ArrayList<String>();
    unanswered.forEach(
        (link, ages) -> {
          var old = ages.stream().filter(age -> age.compareTo(SUSPICIOUS) >= 0).toList();
          if (!old.isEmpty()) {
            links.add(
                "%d on %s->%s for up to %d s"
                    .formatted(
                        old.size(), link.from(), link.to(), Collections.max(old).toSeconds()));
          }
        });
    Collections.sort(links);
    return links.isEmpty()
        ? List.of()
        : List.of(
            "Silenced connections were still waiting for a response when the run ended: "
                + String.join(", ", links)
                + ". Their socket timeout is longer than that, or missing.");
  }

  private static List<String> spared(Cluster cluster, List<Member> all, Set<Link> disturbed) {
    var used = cluster.capability(Traffic.class).map(Traffic::ever).orElse(Set.of());
    var declared = new ArrayList<String>();
    var notes = new ArrayList<String>();
    for (Member from : all) {
      for (Member to : all) {
        if (from.equals(to) || joins(disturbed, from, to) || joins(disturbed, to, from)) {
          continue;
        }
        String link = from.name() + "->" + to.name();
        if (from.dependencies().contains(to.name())) {
          // A job has ended before the faults begin.
          if (!from.isJob()) {
            declared.add(link);
          }
        } else if (joins(used, from, to) && isOthersDependency(to, from, all)) {
          notes.add(
              "The link %s was used, but had no faults: declare it with dependsOn or depends_on."
                  .formatted(link));
        }
      }
    }
    if (!declared.isEmpty()) {
      notes.add(
          "These declared links had no faults: "
              + String.join(", ", declared)
              + ". Plan.dependenciesOf tests the links of one service; give each service a plan.");
    }
    return notes;
  }

  private static boolean joins(Set<Link> links, Member from, Member to) {
    return links.stream()
        .anyMatch(link -> from.nodes().contains(link.from()) && to.nodes().contains(link.to()));
  }

  /** Traffic includes responses, so only a service with dependencies counts as the caller. */
  private static boolean isOthersDependency(Member to, Member from, List<Member> all) {
    return !from.dependencies().isEmpty()
        && !to.dependencies().contains(from.name())
        && all.stream().anyMatch(one -> one.dependencies().contains(to.name()));
  }
}
