package dev.ordeal.history.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.MalformedJsonException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrictJsonTest {
  private static final int NESTING = 3;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TRUE",
        "nulL",
        "truE",
        "\"it\\'s\"",
        "\"\\\n\"",
        "\"a\nb\"",
        "\"\u0000\"",
        "[[[[]]]]",
        "[[[{\"a\":1}]]]"
      })
  void malformed_json_that_an_old_gson_accepts_is_rejected(String text) {
    assertThatThrownBy(() -> StrictJson.reader(text, NESTING))
        .isInstanceOf(MalformedJsonException.class)
        .hasMessageContaining("at character ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1E5",
        "[[[1.5e-3]], [[2]], [[]]]",
        "{\"TRUE\": true, \"[[[[\": null}",
        "\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00E4\"",
        "\n\t[false]\r\n"
      })
  void json_is_read(String text) throws IOException {
    JsonReader reader = StrictJson.reader(text, NESTING);
    reader.skipValue();
    assertThat(reader.peek()).hasToString("END_DOCUMENT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"", "\"a", "\"a\\", "[", "{\"a\":"})
  void a_text_that_was_cut_is_left_to_the_reader(String text) throws IOException {
    assertThat(StrictJson.reader(text, NESTING)).isNotNull();
  }

  @Test
  void an_object_is_plain_data() throws IOException {
    assertThat(StrictJson.object("{\"a\": [1, 2.5, null], \"b\": {\"c\": true}}", NESTING))
        .isEqualTo(Map.of("a", Arrays.asList(1L, 2.5, null), "b", Map.of("c", true)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "[1] | not a JSON object",
        "{} {} | not JSON: ",
        "{1} | not JSON: ",
        "{\"a\":1, \"a\":2} | field a occurs twice",
        "{\"a\":99999999999999999999} | 64 bits",
        "{\"a\":1e999} | 64 bits",
        "{\"a\": | End of input",
      })
  void anything_but_one_object_of_plain_data_is_rejected(String text, String because) {
    assertThatThrownBy(() -> StrictJson.object(text, NESTING)).hasMessageContaining(because);
  }
}
