package dev.ordeal.workloads.internal.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.internal.actions.ContentMatch.Zero;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentMatchTest {
  private static ContentMatch compare(Object sent, Object stored) {
    return new ContentMatch(sent, stored, Set.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"n":0} | {} | true
          {"n":0} | {"n":null} | false
          {"n":0.0} | {"n":null} | false
          {"n":false} | {"n":null} | false
          {"n":""} | {"n":null} | false
          {"n":[]} | {"n":null} | true
          {"n":1} | {} | false
          [1,false] | [1,null] | false
          """)
  void a_zero_value_may_be_omitted_but_not_null(String sent, String stored, boolean mayMatch) {
    ContentMatch match = compare(JsonFields.parsed(sent), stored);
    assertThat(match.matches()).isEqualTo(mayMatch);
    assertThat(match.absent()).hasSize(mayMatch ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          count | {"id":1,"count":null} | false
          count | {"id":1} | true
          /order/count | {"id":1,"order":{"count":null}} | false
          /order/count | {"id":1,"order":null} | false
          /order/count | {"id":1,"order":{}} | true
          /order/count | {"id":1} | true
          """)
  void another_item_that_omits_a_field_does_not_excuse_a_null(
      String field, String item, boolean mayMatch) {
    var items = List.of(item, "{\"id\":2}", "{\"id\":3,\"count\":1,\"order\":{\"count\":1}}");
    var row = (List<?>) JsonFields.ALL.rows(items, List.of("id", field)).get(0);
    assertThat(row).isEqualTo(Arrays.asList(1L, null));
    assertThat(compare(0, JsonRow.content(row)).matches()).isEqualTo(mayMatch);
  }

  @Test
  void only_a_correct_row_before_a_fault_shows_that_a_field_omits_its_zero() {
    var shared = new HashSet<Zero>();
    var zeros = new OmittedZeros(shared);
    ContentMatch lacking = compare(Map.of("a", 0), "{}");

    zeros.measure(List.of(lacking), false);
    zeros.measure(List.of(compare(Map.of("b", 0), "{}")), true);
    zeros.measure(List.of(compare(Map.of("a", false), "{}")), true);
    zeros.measure(List.of(compare(Map.of("a", 0, "c", 1), "{}")), true);
    assertThat(zeros.doubt(7, lacking).orElseThrow()).contains("action 7", "0 at /a");

    zeros.measure(List.of(lacking), true);
    assertThat(new OmittedZeros(shared).doubt(7, lacking)).isEmpty();

    zeros.measure(List.of(compare(Map.of("a", 0), "{\"a\":0}")), false);
    assertThat(new ContentMatch(Map.of("a", 0), "{}", zeros.returned()).matches()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "1234567890123456789.01, 1234567890123456789.01, true",
    "1234567890123456789.01, 1234567890123456789.02, false",
    "0.12345678901234567890, 0.12345678901234568, false",
    "123456789012345.67, 123456789012345.67, true",
    "123456789012345.67, 123456789012345.68, false",
    "0.1, 0.10000000000000001, true",
    "0.1, 0.100000000000000000001, false",
    "1.50, 15e-1, true"
  })
  void a_decimal_is_compared_with_all_its_digits(BigDecimal sent, String stored, boolean isEqual) {
    assertThat(compare(Map.of("n", sent), "{\"n\":" + stored + "}").matches()).isEqualTo(isEqual);
    assertThat(compare(sent, stored).matches()).isEqualTo(isEqual);
  }

  @Test
  void a_binary_fraction_is_compared_in_its_own_precision() {
    assertThat(compare(List.of(0.1, 0.1f), "[0.10000000000000001,0.10000000149011612]").matches())
        .isTrue();
    assertThat(compare(0.1, "0.10000000149011612").matches()).isFalse();
  }

  @Test
  void a_record_is_compared_by_its_components() {
    record Payment(UUID key, Instant at, BigDecimal amount) {}
    var sent = new Payment(new UUID(0, 1), Instant.EPOCH, new BigDecimal("0.12345678901234567891"));
    String stored =
        "{\"key\":\"%s\",\"at\":\"1970-01-01T01:00:00.000+01:00\",\"amount\":%s,\"more\":1}"
            .formatted(sent.key(), sent.amount());
    assertThat(compare(sent, stored).matches()).isTrue();
    assertThat(compare(sent, sent).matches()).isTrue();
    assertThat(compare(sent, stored.replace("891", "892")).storedDifference())
        .isEqualTo(Map.of("amount", "0.12345678901234567892"));
  }
}
