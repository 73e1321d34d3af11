package dev.ordeal.systems.counter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests when {@link Standing} drops an unresponsive node from the replicas of the broadcast
 * counter, and when it readmits the node.
 */
class StandingTest {
  private final Standing standing = new Standing(2);

  private boolean after(boolean... answers) {
    for (boolean answered : answers) {
      standing.note(answered);
    }
    return standing.isReplica();
  }

  @Test
  void so_many_silences_in_a_row_end_it() {
    assertThat(after(false, true, false)).isTrue();
    assertThat(after(false)).isFalse();
  }

  @Test
  void so_many_answers_in_a_row_begin_it_again() {
    assertThat(after(false, false, true, false, true)).isFalse();
    assertThat(after(true)).isTrue();
  }
}
