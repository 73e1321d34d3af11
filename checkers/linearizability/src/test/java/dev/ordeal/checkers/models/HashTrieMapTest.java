package dev.ordeal.checkers.models;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class HashTrieMapTest {

  /** A key type with many hash collisions: two keys in three share their hash with others. */
  private record Key(int number) {
    @Override
    public int hashCode() {
      return number % 3 == 0 ? number : number % 7;
    }
  }

  @Test
  void it_matches_a_reference_map_after_the_same_changes() {
    var random = new Random(1);
    Map<Object, Integer> expected = new HashMap<>();
    HashTrieMap<Integer> map = HashTrieMap.of(Map.of());
    for (int i = 0; i < 5_000; i++) {
      var key = new Key(random.nextInt(500));
      Integer value = random.nextInt(3) == 0 ? null : random.nextInt(4);
      var before = map;
      map = map.with(key, value);
      if (value == null) {
        expected.remove(key);
      } else {
        assertThat(before.with(key, value)).isEqualTo(map);
        expected.put(key, value);
      }
      assertThat(map.get(key)).isEqualTo(value);
      assertThat(map).hasSameSizeAs(expected).hasSameHashCodeAs(expected);
    }
    assertThat(map.equals(expected)).isTrue();
    assertThat(expected.equals(map)).isTrue();
    assertThat(HashTrieMap.of(expected)).isEqualTo(map);
  }
}
