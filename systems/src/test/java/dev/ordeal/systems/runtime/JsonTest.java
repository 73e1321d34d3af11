package dev.ordeal.systems.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.GsonBuilder;
import com.google.gson.Strictness;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WrittenOnce;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class JsonTest {

  @Test
  void a_round_trip_preserves_data_and_order() throws IOException {
    Map<String, @Nullable Object> body =
        Bodies.of(
            "z",
            1L,
            "a",
            null,
            "big",
            Long.MIN_VALUE,
            "d",
            0.5,
            "t",
            true,
            "s",
            "<é\n\"\u2028",
            "l",
            List.of(1L, "x"),
            "m",
            Bodies.of("k", List.of()));
    Map<String, @Nullable Object> read = Json.read(Json.write(body), 100);
    assertThat(read).isEqualTo(body);
    assertThat(read.keySet()).containsExactly("z", "a", "big", "d", "t", "s", "l", "m");
    assertThat(Json.write(body)).contains("\"a\":null").contains("<é").doesNotContain("\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "7",
        "[]",
        "null",
        "{",
        "{\"a\":1}x",
        "{a:1}",
        "{\"a\":1e999}",
        "{\"a\":NaN}",
        "{\"a\":01}",
        "{\"a\":-}",
        "{\"a\":1.}",
        "{\"a\":.5}",
        "{\"a\":+1}",
        "{\"a\":1e}",
        "{\"a\":tru}",
        "{\"a\":True}",
        "{\"a\":}",
        "{\"a\" 1}",
        "{\"a\":1,}",
        "{\"a\":[1,]}",
        "{\"a\":[1}",
        "{\"a\":\"x}",
        "{\"a\":\"\t\"}",
        "{\"a\":\"\\x\"}",
        "{\"a\":\"\\u00g0\"}",
        "{}\0",
        "}{"
      })
  void anything_but_one_object_is_rejected(String text) {
    assertThatThrownBy(() -> Json.read(text, 100)).isInstanceOf(IOException.class);
  }

  @Test
  void deep_nesting_is_rejected() {
    String deep = "{\"a\":".repeat(200) + "1" + "}".repeat(200);
    assertThatThrownBy(() -> Json.read(deep, 100)).isInstanceOf(IOException.class);
  }

  @Test
  void of_a_name_that_comes_twice_the_last_value_counts() throws IOException {
    assertThat(Json.read("{\"a\":1,\"b\":2,\"a\":3}", 9)).isEqualTo(Map.of("a", 3L, "b", 2L));
  }

  @Test
  void numbers_are_long_where_they_fit() throws IOException {
    var read = Json.read("{\"a\":[-0,9223372036854775807,9223372036854775808,1.0,2E1]}", 9);
    assertThat(read).containsEntry("a", List.of(0L, Long.MAX_VALUE, 0x1p63, 1.0, 20.0));
  }

  @Test
  void data_that_is_serialized_once_has_the_same_text_at_every_position() {
    var entry = new WrittenOnce(Bodies.of("term", 7L));
    assertThat(Json.write(Bodies.of("entries", List.of(entry, entry))))
        .isEqualTo("{\"entries\":[{\"term\":7},{\"term\":7}]}");
    assertThat(entry).isEqualTo(Map.of("term", 7L)).hasToString("{term=7}");
  }

  /**
   * Compares the reader with Gson on random valid JSON, and on the same JSON with one character
   * changed.
   */
  @Test
  void it_accepts_and_rejects_the_same_input_as_another_parser() throws IOException {
    var random = new SplittableRandom(7);
    for (int i = 0; i < 20_000; i++) {
      var data = Bodies.of("x", value(random, 4), "y", value(random, 4));
      String text = Json.write(data);
      assertThat(Json.read(text, 100)).as(text).isEqualTo(data);
      var changed = new StringBuilder(text);
      changed.setCharAt(
          random.nextInt(text.length()), " \"\\,:{}[]0-.eu\n".charAt(random.nextInt(15)));
      String arrived = new String(changed.toString().getBytes(UTF_8), UTF_8);
      assertThat(read(() -> Json.read(arrived, 100)))
          .as(arrived)
          .isEqualTo(read(() -> byGson(arrived)));
    }
  }

  private static @Nullable Object value(RandomGenerator random, int depth) {
    return switch (random.nextInt(depth == 0 ? 6 : 8)) {
      case 0 -> null;
      case 1 -> random.nextBoolean();
      case 2 -> random.nextLong() >> random.nextInt(64);
      case 3 -> random.nextDouble() * 1e9;
      case 4 -> "plain " + random.nextInt(99);
      case 5 -> new String(random.ints(4, 0, 0x300).toArray(), 0, 4) + "\ud83d\ude00";
      case 6 -> Stream.generate(() -> value(random, depth - 1)).limit(random.nextInt(4)).toList();
      default -> Bodies.of("a", value(random, depth - 1), "b", value(random, depth - 1));
    };
  }

  private static @Nullable Object read(Callable<Object> reading) {
    try {
      return reading.call();
    } catch (Exception e) {
      return "refused";
    }
  }

  private static Object byGson(String text) {
    return new GsonBuilder()
        .setStrictness(Strictness.STRICT)
        .setObjectToNumberStrategy(JsonTest::number)
        .create()
        .fromJson(text, Map.class);
  }

  private static Number number(com.google.gson.stream.JsonReader reader) throws IOException {
    String text = reader.nextString();
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException e) {
      double inexact = Double.parseDouble(text);
      if (Double.isInfinite(inexact)) {
        throw new IOException(text);
      }
      return inexact;
    }
  }
}
