package dev.ordeal.systems.sample;

import static dev.ordeal.harness.generator.Generators.forEach;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.mix;
import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.client.Wording;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.Clusters;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a common client mistake: returning a numeric response as unparsed text. The verdict must
 * blame the client rather than the system, and explain the fix.
 */
@Tag("ci")
class UnparsedResultsTest {
  @TempDir private Path store;

  /**
   * Treats one key of a store as a register, and applies {@code parser} to each value that is read.
   */
  private record Key(String name, Function<Object, Object> parser) implements Wording {
    @Override
    public Map<String, @Nullable Object> request(Op op) {
      var request = new HashMap<String, @Nullable Object>();
      request.put("type", op.f());
      request.put("key", name);
      if (op.f().equals("write")) {
        request.put("value", op.value());
      }
      return request;
    }

    @Override
    public @Nullable Object output(Op op, Map<String, @Nullable Object> response) {
      var value = response.get("value");
      return op.f().equals("write") ? op.value() : value == null ? null : parser.apply(value);
    }
  }

  private Run judged(Function<Object, Object> parser) {
    var operations = mix(invoke("read").repeat(), forEach(i -> Op.invoke("write", i)));
    var register =
        new Workload(
            "register",
            RpcClient.connector(ofSeconds(1), new Key("x", parser)),
            operations.stagger(ofMillis(5)),
            invoke("read"),
            "linearizable-register",
            Linearizable.of(new Register()));
    return Trial.named("register")
        .on(Clusters.simulated("ring-atomic"))
        .workload(register)
        .faults(kill(one()).every(ofSeconds(1)).lasting(ofMillis(300)))
        .time(ofSeconds(3))
        .seed(1)
        .store(RunStore.at(store))
        .quiet()
        .run();
  }

  @Test
  void a_correct_store_is_valid_if_the_client_parses_its_numbers() {
    judged(value -> value).assertValid();
  }

  @Test
  void a_client_that_returns_numbers_as_text_gets_a_hint_to_parse_them() {
    var run = judged(String::valueOf);
    assertThat(run.outcome()).as(run.text()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text().replaceAll("\\s+", " "))
        .as("without the breaks that the screen put in")
        .containsPattern(
            "p\\d+'s read returned the string \"\\d+\", but the number \\d+ was written")
        .contains("Hint: parse the system's text response in the client");
  }
}
