package dev.ordeal.bench.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.KeyValueStore;
import dev.ordeal.history.History;
import dev.ordeal.history.formats.PorcupineKv;
import org.junit.jupiter.api.Test;

/**
 * Tests that a store history keeps its verdict when converted to Porcupine's key-value log format.
 */
class KeyValuesTest {
  private static final Shape SHAPE = Shape.of(60, 2).withKeys(2);

  private static Validity verdict(Shape shape) {
    History store = Subject.named("store").history(shape);
    History again = PorcupineKv.parse(PorcupineKv.print(KeyValues.of(store)));
    return Linearizable.of(new KeyValueStore()).check(again).validity();
  }

  @Test
  void a_valid_history_stays_valid() {
    assertThat(verdict(SHAPE)).isEqualTo(Validity.VALID);
  }

  @Test
  void an_invalid_history_stays_invalid() {
    assertThat(verdict(SHAPE.withViolation())).isEqualTo(Validity.INVALID);
  }

  @Test
  void a_history_that_is_not_of_a_key_value_store_is_rejected() {
    var cas = Subject.named("cas-register").history(Shape.of(60, 2));
    assertThatThrownBy(() -> KeyValues.of(cas)).hasMessageContaining("store");
  }
}
