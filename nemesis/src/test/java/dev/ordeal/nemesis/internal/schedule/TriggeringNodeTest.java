package dev.ordeal.nemesis.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TriggeringNodeTest {
  @ParameterizedTest
  @CsvSource({
    "it->db, n9->db",
    "app->it, app->n9",
    "n1+it|rest, n1+n9|rest",
    "n1|it&it|n3, n1|n9&n9|n3",
    "git|it-1, git|it-1"
  })
  void the_node_replaces_each_whole_word_it(String shape, String expected) {
    assertThat(TriggeringNode.inShape(shape, "n9")).isEqualTo(expected);
  }
}
