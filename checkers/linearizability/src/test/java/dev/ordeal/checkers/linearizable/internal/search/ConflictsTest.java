package dev.ordeal.checkers.linearizable.internal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ConflictsTest {
  @Test
  void it_agrees_with_a_bit_set() {
    var random = new SplittableRandom(1);
    var conflicts = new Conflicts(320);
    var expected = new BitSet();
    for (int i = 0; i < 5_000; i++) {
      int from = random.nextInt(321);
      int member = expected.nextSetBit(from);
      assertThat(conflicts.from(from)).isEqualTo(member);
      int one = member < 0 ? random.nextInt(320) : member;
      conflicts.flip(one);
      expected.flip(one);
      assertThat(conflicts.contains(one)).isEqualTo(expected.get(one));
    }
  }
}
