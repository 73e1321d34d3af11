package dev.ordeal.workloads.internal.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommitGateTest {
  private static final List<String> KEYS = List.of("a", "b");
  private static final Map<String, Long> FIRST = Map.of("a", 1L);

  private CommitGate gate = CommitGate.of(KEYS);
  private long now;
  private long disturbed;
  private boolean isNemesisBusy;

  private Context context() {
    var processes = ProcessSet.of(2, false);
    now++;
    return new Context(
        now,
        processes,
        processes,
        0,
        isNemesisBusy ? now : disturbed,
        Optional.empty(),
        Load.UNCHANGED);
  }

  private void observe(Op event) {
    gate = gate.after(event.withTime(++now));
  }

  private void perform(int process, String f, Object input, Object result) {
    Op op = Op.invoke(f, input).withProcess(process);
    observe(op);
    observe(op.ok(result));
  }

  private Set<String> admitted(int process) {
    return gate.admit(process, Map.of("a", 9L, "b", 9L), context()).keySet();
  }

  @Test
  void a_read_before_a_fault_admits_no_commit_after_it() {
    perform(0, "committed", KEYS, Map.of());
    assertThat(admitted(0)).containsExactly("a");

    disturbed = ++now;
    assertThat(admitted(0)).isEmpty();
  }

  @Test
  void an_outdated_read_stops_every_member_until_it_has_read_again() {
    perform(0, "commit", FIRST, FIRST);
    perform(0, "committed", KEYS, FIRST);
    perform(1, "committed", KEYS, Map.of());
    assertThat(admitted(0)).isEmpty();

    perform(0, "committed", KEYS, FIRST);
    assertThat(admitted(0)).hasSize(1);
    assertThat(admitted(1)).isEmpty();
  }

  @Test
  void a_commit_spares_the_keys_of_the_latest_one_and_continues_during_an_injection() {
    isNemesisBusy = true;
    perform(0, "commit", FIRST, FIRST);
    perform(0, "committed", KEYS, FIRST);
    assertThat(admitted(0)).containsExactly("b");

    perform(0, "commit", Map.of("b", 1L), Map.of());
    perform(0, "committed", KEYS, Map.of("a", 1L, "b", 1L));
    assertThat(admitted(0)).containsExactly("a");
  }

  @Test
  void the_next_commit_needs_a_read_that_began_after_the_last_one_ended() {
    Op commit = Op.invoke("commit", FIRST).withProcess(0);
    observe(commit);
    perform(1, "committed", KEYS, FIRST);
    assertThat(admitted(1)).isEmpty();

    observe(commit.ok(FIRST));
    assertThat(admitted(1)).isEmpty();
  }

  @Test
  void the_offset_of_a_failed_commit_is_not_requested_again() {
    Op commit = Op.invoke("commit", Map.of("a", 9L)).withProcess(0);
    observe(commit);
    observe(commit.fail("rebalancing"));
    perform(0, "committed", KEYS, Map.of());

    assertThat(admitted(0)).containsExactly("b");
  }

  @Test
  void a_single_key_is_committed_again_but_not_during_an_injection() {
    gate = CommitGate.of(List.of("a"));
    perform(0, "commit", FIRST, FIRST);
    perform(0, "committed", List.of("a"), FIRST);
    assertThat(gate.admit(0, Map.of("a", 2L), context())).containsOnlyKeys("a");

    isNemesisBusy = true;
    assertThat(gate.admit(0, Map.of("a", 2L), context())).isEmpty();
  }
}
