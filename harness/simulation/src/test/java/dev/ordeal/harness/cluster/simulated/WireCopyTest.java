package dev.ordeal.harness.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WireCopyTest {

  @Test
  void whole_numbers_become_long_and_real_ones_double_however_deep() {
    var source = Map.of("a", 1, "b", List.of((short) 2, Map.of("c", 1.5f)));
    assertThat(WireCopy.map(source)).isEqualTo(Map.of("a", 1L, "b", List.of(2L, Map.of("c", 1.5))));
  }

  @Test
  void a_copy_equals_its_source_whatever_its_size() {
    var source = new HashMap<String, Object>();
    for (long size = 0; size < 100; size++) {
      var copy = WireCopy.map(source);
      assertThat(copy).isEqualTo(source);
      assertThat(List.copyOf(copy.keySet())).isSorted();
      for (String key : source.keySet()) {
        assertThat(copy.get(key)).isEqualTo(source.get(key));
      }
      assertThat(copy.get("none")).isNull();
      assertThat(copy.containsKey("none")).isFalse();
      assertThat(copy.with("none", 1L)).containsEntry("none", 1L).containsAllEntriesOf(source);
      source.put("k" + size * 7919 % 100, size);
    }
  }

  @Test
  void null_is_a_value() {
    var source = new HashMap<String, Object>();
    source.put("value", null);
    var copy = WireCopy.map(source);
    assertThat(copy.containsKey("value")).isTrue();
    assertThat(copy.get("value")).isNull();
    assertThat(WireCopy.value(Arrays.asList(1, null))).isEqualTo(Arrays.asList(1L, null));
  }

  @Test
  void a_key_is_replaced_without_touching_the_original() {
    var one = WireCopy.map(Map.of("a", 1L));
    assertThat(one.with("a", 2L)).isEqualTo(Map.of("a", 2L));
    assertThat(one).isEqualTo(Map.of("a", 1L));
  }

  @Test
  void a_copy_is_immutable_and_is_not_copied_again() {
    var copy = WireCopy.map(Map.of("list", List.of(1)));
    assertThat(WireCopy.map(copy)).isSameAs(copy);
    assertThatThrownBy(() -> copy.put("b", 1L)).isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(() -> copy.remove("list")).isInstanceOf(UnsupportedOperationException.class);
    @SuppressWarnings("unchecked")
    var list = (List<Object>) copy.get("list");
    assertThatThrownBy(() -> list.add(1L)).isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void a_value_that_json_cannot_represent_is_rejected() {
    assertThatThrownBy(() -> WireCopy.map(Map.of("a", new StringBuilder())))
        .hasMessageStartingWith("a value of type java.lang.StringBuilder is not plain data");
    assertThatThrownBy(() -> WireCopy.map(Map.of("a", Double.NaN)))
        .hasMessage("NaN is not plain data: a number must be finite");
    assertThatThrownBy(() -> WireCopy.map(Map.of(1, "a")))
        .hasMessage("map keys in a message or record must be strings, but one was 1");
  }

  @Test
  void maps_of_any_size_are_sorted_and_find_keys_that_are_only_equal() {
    for (int size = 0; size < 40; size++) {
      var source = new LinkedHashMap<String, Object>();
      for (long key = size; key > 0; key--) {
        source.put("k" + key, key);
      }
      var copy = WireCopy.map(source).with("added", 0L).with("added", -1L);
      assertThat(List.copyOf(copy.keySet())).hasSize(size + 1).isSorted();
      assertThat(copy.get("added")).isEqualTo(-1L);
      for (long key = 0; key < 200; key++) {
        assertThat(copy.get("k" + key)).isEqualTo(source.get("k" + key));
      }
    }
  }
}
