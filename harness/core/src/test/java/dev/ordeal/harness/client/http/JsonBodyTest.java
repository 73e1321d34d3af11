package dev.ordeal.harness.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.harness.cluster.HostPort;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JsonBodyTest {
  private record Line(String item, BigDecimal price, Optional<String> note) {}

  private static String body(Object value) {
    var session = Http.within(Duration.ofSeconds(1)).at(new HostPort("127.0.0.1", 1));
    return session.post("/").json(value).payload().substring("/? ".length());
  }

  static Stream<Arguments> values() {
    var noon = LocalDateTime.of(2024, 2, 29, 12, 0);
    return Stream.of(
        arguments(new BigDecimal("1234567890123456789.10"), "1234567890123456789.10"),
        arguments(BigInteger.TWO.pow(64), "18446744073709551616"),
        arguments(0.1f, "0.1"),
        arguments('x', "'x'"),
        arguments(new UUID(0, 1), "'00000000-0000-0000-0000-000000000001'"),
        arguments(URI.create("urn:a"), "'urn:a'"),
        arguments(Currency.getInstance("EUR"), "'EUR'"),
        arguments(Instant.EPOCH, "'1970-01-01T00:00:00Z'"),
        arguments(Date.from(Instant.EPOCH), "'1970-01-01T00:00:00Z'"),
        arguments(LocalDate.of(2024, 2, 29), "'2024-02-29'"),
        arguments(noon, "'2024-02-29T12:00:00'"),
        arguments(noon.atZone(ZoneId.of("Europe/Paris")), "'2024-02-29T12:00:00+01:00'"),
        arguments(Duration.ofSeconds(90), "'PT1M30S'"),
        arguments(new byte[] {1, 2}, "'AQI='"),
        arguments(new int[] {1, 2}, "[1,2]"),
        arguments(Map.of(7, DayOfWeek.MONDAY), "{'7':'MONDAY'}"),
        arguments(
            List.of(new Line("tea", new BigDecimal("1.50"), Optional.empty())),
            "[{'item':'tea','price':1.50,'note':null}]"));
  }

  @ParameterizedTest
  @MethodSource("values")
  void a_value_has_its_usual_form(Object value, String json) {
    assertThat(body(value)).isEqualTo(json.replace('\'', '"'));
  }

  @Test
  void a_value_without_a_form_is_rejected() {
    var endless = new ArrayList<Object>();
    endless.add(List.of(endless));
    assertThatThrownBy(() -> body(List.of(new Object())))
        .hasMessageContaining("type java.lang.Object")
        .hasMessageContaining("body(text");
    assertThatThrownBy(() -> body(Double.NaN)).hasMessageContaining("finite");
    assertThatThrownBy(() -> body(endless)).hasMessageContaining("nested deeper");
  }
}
