package dev.ordeal.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.NodeFault.How;
import dev.ordeal.history.History;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link NodeFault} derives from a history when each node was down, paused or isolated.
 */
class NodeFaultTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final long SECOND = 1_000_000_000;

  private static List<NodeFault> faults(String history) {
    return NodeFault.of(History.parse(history), NODES);
  }

  @Test
  void a_fault_is_certainly_active_from_its_injection_until_its_heal_begins() {
    var faults =
        faults(
            """
            1s nemesis invoke kill id a
            2s nemesis info kill nodes [n2 n3] bit true
            5s nemesis invoke restart id a
            6s nemesis info restart nodes [n2 n3]
            """);
    assertThat(faults).extracting(NodeFault::node).containsExactly("n2", "n3");
    assertThat(faults)
        .allSatisfy(fault -> {
          assertThat(fault.how()).isEqualTo(How.DOWN);
          assertThat(fault.asked()).isEqualTo(SECOND);
          assertThat(fault.done()).isEqualTo(2 * SECOND);
          assertThat(fault.healing()).isEqualTo(5 * SECOND);
          assertThat(fault.healed()).isEqualTo(6 * SECOND);
          assertThat(fault.meets(6 * SECOND, 7 * SECOND)).isTrue();
          assertThat(fault.meets(7 * SECOND, 8 * SECOND)).isFalse();
        });
  }

  @Test
  void a_node_is_cut_off_if_it_is_partitioned_from_the_majority() {
    var faults =
        faults(
            """
            1s nemesis invoke partition id a
            2s nemesis info partition halves {n1 [n2 n3] n2 [n1] n3 [n1]} cut blackhole bit true
            """);
    assertThat(faults).hasSize(1);
    assertThat(faults.get(0).node()).isEqualTo("n1");
    assertThat(faults.get(0).how()).isEqualTo(How.CUT_OFF);
    assertThat(faults.get(0).healed()).as("never").isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void the_final_heal_ends_all_faults_and_a_failed_injection_starts_none() {
    var faults =
        faults(
            """
            1s nemesis invoke pause id a
            2s nemesis info pause nodes [n1] bit true
            3s nemesis invoke kill id b
            4s nemesis info kill failed "there is no leader"
            8s nemesis invoke heal
            9s nemesis info heal
            """);
    assertThat(faults).hasSize(1);
    assertThat(faults.get(0).how()).isEqualTo(How.STILL);
    assertThat(faults.get(0).healed()).isEqualTo(9 * SECOND);
  }
}
