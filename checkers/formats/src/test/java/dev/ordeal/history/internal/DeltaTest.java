package dev.ordeal.history.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.JsonLines.TornLine;
import dev.ordeal.history.Op;
import dev.ordeal.history.PlainData;
import dev.ordeal.history.formats.HistoryFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class DeltaTest {
  private final List<Op> ops = new ArrayList<>();

  private void read(String f, Object result) {
    ops.add(new Op(ops.size(), ops.size(), 0, Op.Type.INVOKE, f, null, null));
    ops.add(new Op(ops.size(), ops.size(), 0, Op.Type.OK, f, result, null));
  }

  private String stored() {
    var encoder = new JsonLineEncoder();
    ops.forEach(encoder::appendCompactly);
    return UTF_8.decode(encoder.take()).toString();
  }

  private static InputStream in(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  private static List<Long> ids(int count) {
    return LongStream.range(0, count).boxed().toList();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  void every_reader_returns_what_was_recorded(long seed) throws IOException {
    var random = new Random(seed);
    var rows = new ArrayList<Object>(ids(60));
    for (int i = 0; i < 200; i++) {
      int at = random.nextInt(rows.size());
      switch (random.nextInt(7)) {
        case 0 -> rows.remove(at);
        case 1 -> rows.add(rows.get(at));
        case 2 -> rows.add(at, null);
        case 3 -> Collections.rotate(rows, at);
        case 4 -> Collections.shuffle(rows.subList(0, at), random);
        default -> rows.add(at, List.of(i, "état", Map.of("sum", 2.0)));
      }
      read("f" + random.nextInt(2), random.nextInt(3) == 0 ? List.of(i, rows, ids(i)) : rows);
    }
    assertThat(stored()).contains("\"add\"", "\"edit\"");
    assertThat(History.of(ops)).containsExactlyElementsOf(ops);
    assertThat(JsonLines.read(in(stored()))).containsExactlyElementsOf(ops);
    assertThat(HistoryFormat.readAny(in(stored()), Limits.standard()))
        .containsExactlyElementsOf(ops);
  }

  @Test
  void a_growing_result_takes_constant_space_but_is_exported_in_full() throws IOException {
    IntStream.range(0, 100).forEach(i -> read("rows", ids(1_000 + i)));
    History history = JsonLines.read(in(stored()));
    var export = new ByteArrayOutputStream();
    JsonLines.write(history, export);
    assertThat(stored().lines().skip(2)).allMatch(line -> line.length() < 150);
    assertThat(export.toString(UTF_8)).doesNotContain("delta");
    assertThat(((List<?>) history.value(199)).get(999))
        .isSameAs(((List<?>) history.value(3)).get(999));
    assertThat(PlainData.behind((List<?>) history.value(5), (List<?>) history.value(3)))
        .contains(List.of(1_001L));
    assertThat(PlainData.behind((List<?>) history.value(3), (List<?>) history.value(5))).isEmpty();
  }

  @Test
  void histories_that_differ_only_in_a_shared_result_are_not_equal() {
    read("rows", ids(100));
    read("rows", ids(101));
    History first = History.of(ops);
    ops.set(3, ops.get(3).withValue(ids(102)));
    assertThat(History.of(ops)).isNotEqualTo(first);
  }

  @Test
  void a_torn_delta_costs_only_its_own_line() throws IOException {
    IntStream.range(0, 3).forEach(i -> read("rows", ids(100 + i)));
    String text = stored();
    for (int end = text.lastIndexOf("{\"index") + 1; end < text.length() - 1; end++) {
      var reading =
          JsonLines.read(in(text.substring(0, end)), Limits.standard(), TornLine.LEAVE_OUT);
      assertThat(reading.history()).containsExactlyElementsOf(ops.subList(0, 5));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[0,100]|[0,101]",
        "[0,100]|[-1,5]",
        "[0,100]|[0,100],[0,100]",
        "[0,100]|7",
        "base\":1|base\":0",
        "base\":1|base\":9"
      })
  void a_delta_that_does_not_fit_its_base_is_rejected(String right, String wrong) {
    read("rows", ids(100));
    read("rows", ids(100));
    String text = stored().replace(right, wrong);
    assertThatThrownBy(() -> JsonLines.read(in(text))).hasMessageContainingAll("line 4", "delta");
    assertThatThrownBy(() -> HistoryFormat.readAny(in(text), Limits.standard()))
        .hasMessageContainingAll("line 4", "delta");
  }
}
