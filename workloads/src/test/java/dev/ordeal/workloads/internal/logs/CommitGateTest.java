package dev.ordeal.workloads.internal.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommitGateTest {
  private static final List<String> KEYS = List.of("a", "b");
  private static final Map<String, Long> FIRST = Map.of("a", 1L, "b", 1L);

  private CommitGate gate = CommitGate.of(KEYS);
  private long now;
  private long disturbed;
  private boolean isNemesisBusy;

  private Context context() {
    var processes = ProcessSet.of(2, false);
    now++;
    return new Context(now, processes, processes, 0, isNemesisBusy ? now : disturbed);
  }

  private void perform(int process, String f, Object input, Object result) {
    Op op = Op.invoke(f, input).withProcess(process);
    for (Op event : List.of(op, op.ok(result))) {
      Context context = context();
      gate = gate.after(event.withTime(context.time()), context);
    }
  }

  private Set<String> admitted(int process) {
    return gate.admit(process, Map.of("a", 9L, "b", 9L), context()).keySet();
  }

  @Test
  void a_read_before_a_fault_admits_no_commit_after_it() {
    perform(0, "committed", KEYS, Map.of());
    assertThat(admitted(0)).containsExactly("a", "b");

    disturbed = ++now;
    assertThat(admitted(0)).isEmpty();
  }

  @Test
  void an_outdated_read_stops_every_member_until_it_has_read_again() {
    perform(0, "commit", FIRST, FIRST);
    perform(0, "committed", KEYS, FIRST);
    perform(1, "committed", KEYS, Map.of("a", 1L));
    assertThat(admitted(0)).isEmpty();

    perform(0, "committed", KEYS, FIRST);
    assertThat(admitted(0)).hasSize(1);
    assertThat(admitted(1)).isEmpty();
  }

  @Test
  void commits_spare_one_key_for_as_long_as_the_nemesis_is_busy() {
    isNemesisBusy = true;
    perform(0, "committed", KEYS, Map.of());
    assertThat(admitted(0)).containsExactly("a", "b");

    perform(0, "commit", FIRST, FIRST);
    perform(0, "committed", KEYS, FIRST);
    perform(0, "committed", KEYS, FIRST);
    assertThat(admitted(0)).containsExactly("b");

    isNemesisBusy = false;
    perform(0, "committed", KEYS, FIRST);
    assertThat(admitted(0)).containsExactly("a");
  }
}
