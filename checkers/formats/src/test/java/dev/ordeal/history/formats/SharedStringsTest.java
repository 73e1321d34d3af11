package dev.ordeal.history.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedStringsTest {
  @Test
  void strings_with_equal_hashes_stay_distinct() {
    // A Thue-Morse word and its complement collide under every 64-bit polynomial hash.
    var words = new ArrayList<String>();
    for (var pair = List.of("a", "b"); pair.get(0).length() <= 2048; ) {
      words.addAll(pair);
      words.addAll(pair);
      pair = List.of(pair.get(0) + pair.get(1), pair.get(1) + pair.get(0));
    }
    assertThat(JepsenEdn.value(words.toString())).isEqualTo(words);
  }
}
