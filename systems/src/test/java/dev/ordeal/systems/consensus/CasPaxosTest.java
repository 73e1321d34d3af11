package dev.ordeal.systems.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the states of a {@link CasPaxos} register form a single sequence, even under random
 * faults.
 */
@Tag("ci")
class CasPaxosTest {
  private static final int NODES = 5;

  /** A submitted read or change, with its timing and outcome. */
  private static final class Submission {
    private final long id;
    private final boolean read;
    private final long began;
    private long ended = Long.MAX_VALUE;
    private @Nullable Outcome outcome;
    private List<Object> list = List.of();

    private Submission(long id, boolean read, long began) {
      this.id = id;
      this.read = read;
      this.began = began;
    }

    private boolean chosen() {
      return outcome instanceof Outcome.Chosen;
    }
  }

  private final List<Submission> all = new ArrayList<>();

  private static Simulator simulator(long seed) {
    var simulator = new Simulator(seed, NODES, Registers::new);
    simulator.run(Duration.ofMillis(20));
    return simulator;
  }

  private Submission submit(Simulator simulator, int node, boolean read) {
    var submission = new Submission(all.size(), read, simulator.now());
    all.add(submission);
    CasPaxos paxos = Registers.of(simulator, "n" + node);
    if (read) {
      paxos.read("r", Registers.READ, outcome -> end(simulator, submission, outcome));
    } else {
      paxos.change(
          "r", Registers.append(submission.id), outcome -> end(simulator, submission, outcome));
    }
    return submission;
  }

  private static void end(Simulator simulator, Submission submission, Outcome outcome) {
    assertThat(submission.outcome).as("each submission ends once").isNull();
    submission.ended = simulator.now();
    submission.outcome = outcome;
    if (outcome instanceof Outcome.Chosen chosen) {
      submission.list = Registers.ids(chosen.answer());
    }
  }

  @Test
  void a_change_is_seen_by_every_node() {
    Simulator simulator = simulator(1);
    submit(simulator, 1, false);
    simulator.run(Duration.ofMillis(100));
    for (int node = 1; node <= NODES; node++) {
      Submission read = submit(simulator, node, true);
      simulator.run(Duration.ofMillis(100));
      assertThat(read.list).containsExactly(0L);
    }
  }

  @Test
  void without_a_majority_a_change_ends_untouched_and_never_takes_effect() {
    Simulator simulator = simulator(2);
    List.of("n3", "n4", "n5").forEach(simulator::kill);
    Submission change = submit(simulator, 1, false);
    simulator.run(Duration.ofSeconds(2));
    assertThat(change.outcome).isInstanceOf(Outcome.Untouched.class);

    List.of("n3", "n4", "n5").forEach(simulator::start);
    Submission read = submit(simulator, 1, true);
    simulator.run(Duration.ofSeconds(1));
    assertThat(read.chosen()).isTrue();
    assertThat(read.list).isEmpty();
  }

  @Test
  void a_minority_of_dead_nodes_is_worked_around() {
    Simulator simulator = simulator(3);
    List.of("n1", "n2").forEach(simulator::kill);
    Submission change = submit(simulator, 5, false);
    simulator.run(Duration.ofSeconds(1));
    assertThat(change.chosen()).isTrue();
  }

  @Test
  void a_chosen_value_survives_the_crash_of_all_nodes() {
    Simulator simulator = simulator(4);
    Submission change = submit(simulator, 2, false);
    simulator.run(Duration.ofMillis(100));
    assertThat(change.chosen()).isTrue();
    for (int node = 1; node <= NODES; node++) {
      simulator.kill("n" + node);
      simulator.start("n" + node);
    }
    simulator.run(Duration.ofMillis(100));
    Submission read = submit(simulator, 4, true);
    simulator.run(Duration.ofSeconds(1));
    assertThat(read.list).containsExactly(0L);
  }

  @Test
  void a_repeated_change_at_one_node_costs_one_round_trip_to_two_others() {
    Simulator simulator = simulator(5);
    submit(simulator, 1, false);
    simulator.run(Duration.ofMillis(100));
    long before = simulator.sent();
    submit(simulator, 1, false);
    simulator.run(Duration.ofMillis(100));
    assertThat(simulator.sent() - before).isEqualTo(4);
  }

  @Test
  void chosen_states_form_one_chain_that_loses_no_change_under_faults() {
    int known = 0;
    int unknown = 0;
    for (long seed = 0; seed < 300; seed++) {
      all.clear();
      fuzz(seed);
      checkChain(seed);
      known += (int) all.stream().filter(Submission::chosen).count();
      unknown += (int) all.stream().filter(s -> s.outcome instanceof Outcome.Unknown).count();
    }

    assertThat(known).as("chosen").isGreaterThan(10_000);
    assertThat(unknown).as("unknown").isGreaterThan(0);
  }

  /**
   * Runs contending changes and reads under message loss and crashes, heals all faults, and reads
   * at every node.
   */
  private void fuzz(long seed) {
    Simulator simulator = simulator(seed);
    simulator.unreliable(0.05, 0.05, Duration.ofMillis(1 + simulator.random().nextInt(20)));
    for (int step = 0; step < 80; step++) {
      int node = 1 + simulator.random().nextInt(NODES);
      switch (simulator.random().nextInt(12)) {
        case 0 -> simulator.kill("n" + node);
        case 1, 2 -> simulator.start("n" + node);
        default -> submitIfAlive(simulator, node);
      }
      simulator.run(Duration.ofMillis(simulator.random().nextInt(30)));
    }
    simulator.unreliable(0, 0, Duration.ofMillis(5));
    for (int node = 1; node <= NODES; node++) {
      simulator.start("n" + node);
    }
    simulator.run(Duration.ofSeconds(3));
    for (int node = 1; node <= NODES; node++) {
      Submission last = submit(simulator, node, true);
      simulator.run(Duration.ofSeconds(2));
      assertThat(last.chosen()).as("seed %d: n%d answers after all healed", seed, node).isTrue();
    }
  }

  private void submitIfAlive(Simulator simulator, int node) {
    try {
      submit(simulator, node, simulator.random().nextInt(3) == 0);
    } catch (IllegalStateException notRunning) {
      all.remove(all.size() - 1);
    }
  }

  private void checkChain(long seed) {
    List<Object> end = all.get(all.size() - 1).list;
    assertThat(end).as("seed %d: no change took effect twice", seed).doesNotHaveDuplicates();
    Set<Object> present = new HashSet<>(end);
    var byEnd = new ArrayList<Submission>(all);
    byEnd.removeIf(submission -> !submission.chosen());
    for (Submission one : byEnd) {
      assertThat(end.subList(0, Math.min(one.list.size(), end.size())))
          .as("seed %d: %d saw a prefix of the one chain", seed, one.id)
          .isEqualTo(one.list);
    }
    for (Submission one : all) {
      if (one.outcome instanceof Outcome.Untouched) {
        assertThat(present).as("seed %d: %d was refused", seed, one.id).doesNotContain(one.id);
      }
    }
    checkRealTime(seed, byEnd);
  }

  /**
   * Checks that an operation sees at least the state seen by every operation that ended before it
   * began.
   */
  private static void checkRealTime(long seed, List<Submission> chosen) {
    for (Submission one : chosen) {
      for (Submission later : chosen) {
        if (later.began > one.ended) {
          assertThat(later.list.size())
              .as("seed %d: %d began after %d ended", seed, later.id, one.id)
              .isGreaterThanOrEqualTo(one.list.size() + (later.read ? 0 : 1));
        }
      }
    }
  }
}
