package dev.ordeal.harness.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlainJsonTest {
  /** Part of the example of RFC 6901, section 5. */
  private static final Object DOCUMENT =
      PlainJson.read("{\"foo\": [\"bar\", \"baz\"], \"\": 0, \"a/b\": 1, \" \": 7, \"m~n\": 8}")
          .orElseThrow()
          .value();

  @ParameterizedTest
  @CsvSource({"/foo/0, bar", "/foo/1, baz", "/, 0", "/a~1b, 1", "'/ ', 7", "/m~0n, 8"})
  void a_pointer_leads_to_a_part(String pointer, String part) {
    assertThat(PlainJson.at(DOCUMENT, pointer)).hasToString(part);
  }

  @Test
  void the_empty_pointer_leads_to_the_whole() {
    assertThat(PlainJson.at(DOCUMENT, "")).isEqualTo(DOCUMENT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/foo/2", "/foo/01", "/foo/-", "/foo/99999999999", "/foo/0/x", "/bar/0"})
  void a_pointer_may_lead_nowhere(String pointer) {
    assertThat(PlainJson.at(DOCUMENT, pointer)).isNull();
  }

  @Test
  void a_malformed_pointer_is_rejected() {
    assertThatThrownBy(() -> PlainJson.at(DOCUMENT, "foo")).hasMessageContaining("/users/0/name");
  }
}
