package dev.ordeal.checkers.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.Inventory.Item;
import dev.ordeal.checkers.internal.facts.Inventory.Kind;
import dev.ordeal.checkers.internal.facts.Inventory.Sent;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.StrayTraffic;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Generates shards that each measure and test some things, and knows which. */
class UntestedTest {
  private static final ExperimentLog LOG =
      new ExperimentLog(List.of(), List.of(), List.of(), List.of(), Optional.empty(), "", Map.of());

  private final Set<String> measured = new HashSet<>();
  private final Set<String> tested = new HashSet<>();

  private Untested.Share share(Random random) {
    var rows = new ArrayList<ExperimentRow>();
    var items = new ArrayList<Item>();
    var uses = new ArrayList<LinkUse>();
    var obligations = new ArrayList<Obligation>();
    var queried = new ArrayList<String>();
    for (String name : List.of("a", "b", "c", "d", "e")) {
      if (random.nextBoolean()) {
        measured.add("REQUEST " + name);
        var experiments = new ArrayList<String>();
        for (int i = random.nextInt(3); i > 0; i--) {
          Status status = Status.values()[random.nextInt(Status.values().length)];
          experiments.add(name + i);
          rows.add(new ExperimentRow(name + i, status, List.of(), "why", "", 0, Optional.empty()));
          if (Set.of(Status.PASSED, Status.FAILED, Status.ACCEPTED).contains(status)) {
            tested.add("REQUEST " + name);
          }
        }
        Sent sent = Sent.values()[random.nextInt(Sent.values().length)];
        items.add(new Item(Kind.REQUEST, "app->db", name, sent, experiments));
      }
      if (random.nextBoolean()) {
        measured.add("TABLE " + name);
        items.add(new Item(Kind.TABLE, "app->db", name, Sent.REGULARLY, List.of()));
      }
      if (random.nextInt(3) == 0) {
        tested.add("TABLE " + name);
        queried.add(name);
      }
      int requests = random.nextInt(2);
      uses.add(new LinkUse("app", name, requests, List.of(), StrayTraffic.NONE, false, ""));
      var link = Obligation.open(Obligation.Kind.LINK, "app->" + name);
      boolean isMet = random.nextInt(3) == 0;
      obligations.add(isMet ? link.met("") : link.notApplicable(""));
      measured.addAll(requests > 0 ? List.of("LINK app->" + name) : List.of());
      tested.addAll(isMet ? List.of("LINK app->" + name) : List.of());
    }
    var faults = new HashMap<String, Evidence.FaultTally>();
    for (String kind : new TreeSet<>(FaultTraits.kinds())) {
      int confirmed = random.nextInt(2);
      faults.put(kind, new Evidence.FaultTally(1, confirmed, 1, 1, List.of()));
      measured.add("FAULT " + kind);
      tested.addAll(confirmed > 0 ? List.of("FAULT " + kind) : List.of());
    }
    var app = new LinkFacts.Service("app", List.of("app"), List.of("a", "b", "c", "d", "e"));
    var facts =
        new LinkFacts(List.of(app), uses, Map.of(), Map.of(), List.of(), false)
            .addedTo(RecordedFacts.NONE);
    return new Untested.Share(
        LOG,
        rows,
        new Evidence(Map.of(), faults, List.of()).and(Evidence.of(obligations)),
        List.of(Inventory.withQueried(Inventory.withItems(facts, items), queried)));
  }

  @Test
  void whatever_was_measured_is_either_tested_or_listed_once_with_a_reason() {
    for (int seed = 0; seed < 300; seed++) {
      var random = new Random(seed);
      measured.clear();
      tested.clear();
      var shares = IntStream.rangeClosed(0, seed % 3).mapToObj(any -> share(random)).toList();

      var untested = Untested.in(shares);

      measured.removeAll(tested);
      assertThat(untested)
          .as("seed %d", seed)
          .noneMatch(one -> one.reason().isBlank())
          .extracting(one -> one.kind() + " " + one.name())
          .containsExactlyInAnyOrderElementsOf(measured);
    }
  }

  @Test
  void a_run_without_an_inventory_lists_only_the_faults() {
    var share = new Untested.Share(LOG, List.of(), Evidence.none(), List.of(RecordedFacts.NONE));

    assertThat(Untested.in(List.of(share)))
        .extracting(Untested.Entry::name)
        .containsExactlyInAnyOrderElementsOf(FaultTraits.kinds());
  }
}
