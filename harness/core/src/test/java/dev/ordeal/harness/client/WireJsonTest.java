package dev.ordeal.harness.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class WireJsonTest {
  @Test
  void large_integers_stay_exact_on_the_wire_and_in_the_notation() throws IOException {
    var line = "{\"body\":{\"ids\":[-9223372036854775808, 18446744073709551617]}}";
    Object ids = WireJson.body(line.getBytes(UTF_8)).get("ids");
    assertThat(ids).isEqualTo(List.of(Long.MIN_VALUE, "18446744073709551617"));

    var history = History.of(List.of(Op.invoke("generate", ids).withProcess(0)));
    assertThat(History.parse(history.toString())).isEqualTo(history);
  }
}
