package dev.ordeal.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Conformance test for real nodes: those that are killed together do not see each other die. */
public abstract class SimultaneousKillConformance extends Conformance {
  /** Creates the test for a cluster of three nodes. */
  protected SimultaneousKillConformance() {
    super(3);
  }

  @Test
  void only_a_survivor_notices_a_kill() throws Exception {
    var logs = cluster.capability(Logs.class).orElseThrow();
    var lines = new CopyOnWriteArrayList<String>();
    Node n3 = on.node(3);
    var subscriptions =
        cluster.nodes().stream()
            .map(node -> logs.follow(node, line -> lines.add(node.name() + " " + line)))
            .toList();
    on.sendUntilReceived(n1, n2, "watch n1");
    on.sendUntilReceived(n2, n1, "watch n2");
    on.sendUntilReceived(n1, n3, "watch n1");
    lines.clear();

    processes().killTogether(List.of(n1, n2));
    processes().startTogether(List.of(n1, n2));

    on.eventually(
        "all that was printed before the restarts has been read",
        () -> lines.containsAll(List.of("n1 serving", "n2 serving", "n3 lost its peer n1")));
    subscriptions.forEach(one -> one.close());
    assertThat(lines).doesNotContain("n1 lost its peer n2", "n2 lost its peer n1");
  }
}
