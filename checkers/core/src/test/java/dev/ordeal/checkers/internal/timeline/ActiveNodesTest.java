package dev.ordeal.checkers.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import org.junit.jupiter.api.Test;

class ActiveNodesTest {
  private static final String PARTITION = "nemesis invoke partition\nnemesis info partition\n";
  private static final String CHECKED = "nemesis invoke recovered\nnemesis info recovered\n";

  private static String call(int node, String f, String result) {
    return "p%d invoke %s\np%1$d %s\n".formatted(node, f, result.formatted(f));
  }

  private static String served(String f) {
    return call(0, f, "ok %s") + call(1, f, "ok %s");
  }

  private static String refusedBySecond(String f) {
    return call(0, f, "ok %s") + call(1, f, "fail %s ! error");
  }

  private static boolean isSecondActive(String ops, String f) {
    var history = History.builder();
    for (Op op : History.parse(ops).stream().toList()) {
      Op timed = op.withTime(1 + op.index());
      history.add(
          op.type() == Op.Type.FAIL
              ? new Op(
                  op.index(),
                  timed.time(),
                  op.process(),
                  op.type(),
                  op.f(),
                  null,
                  op.error(),
                  FailureCause.ERROR)
              : timed);
    }
    return new ActiveNodes(history.build(), 2).isActive(1, f);
  }

  @Test
  void two_leaders_during_a_partition_are_not_both_active() {
    String split = PARTITION + served("write").repeat(5);

    assertThat(isSecondActive(refusedBySecond("write").repeat(3) + split, "write")).isFalse();
    assertThat(isSecondActive(split, "write")).isTrue();
  }

  @Test
  void one_rare_read_in_the_baseline_of_a_list_shows_that_a_follower_serves() {
    assertThat(isSecondActive(served("read") + CHECKED + PARTITION, "read")).isTrue();
    assertThat(isSecondActive(refusedBySecond("read") + served("read") + CHECKED, "read"))
        .isFalse();
  }
}
