package dev.ordeal.checkers.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.history.History;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests custom models with keys: {@code Model.of} with a key function, and {@link Independent}. */
class CustomKeysTest {
  private static final Function<Call, Object> KEY = call -> ((List<?>) call.input()).get(0);
  private static final Model<?> PRICES = Model.of("prices", 0L, KEY, CustomKeysTest::keyedPrice);

  private static Step<Object> price(Object held, Call call) {
    return switch (call.f()) {
      case "write" -> Step.to(call.input());
      case "read" ->
          !call.seen() || held.equals(call.output())
              ? Step.to(held)
              : Step.illegal("wrong-price", "the price is " + held);
      default -> Step.unknown(call);
    };
  }

  private static Step<Object> keyedPrice(Object held, Call call) {
    return call.f().equals("write") ? Step.to(((List<?>) call.input()).get(1)) : price(held, call);
  }

  private static History writeAndRead(String write, String read, String result) {
    return History.parse(
        "p1 invoke write %s\np1 ok write\np2 invoke read %s\np2 ok read %s"
            .formatted(write, read, result));
  }

  /** Checks a history, and asserts that composing the checker does not change the outcome. */
  private static Verdict check(Model<?> model, History history) {
    Checker checker = Linearizable.of(model);
    Verdict alone = checker.check(history);
    Checker other = any -> Verdict.valid();
    assertThat(Checker.compose(Map.of("model", checker, "other", other)).check(history).validity())
        .isEqualTo(alone.validity());
    return alone;
  }

  @ParameterizedTest
  @CsvSource({"[tea], 4, VALID", "[tea], 0, INVALID", "[rum], 0, VALID", "[rum], 4, INVALID"})
  void each_key_has_its_own_state(String read, String result, Validity expected) {
    assertThat(check(PRICES, writeAndRead("[tea 4]", read, result)).validity()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, VALID", "4, VALID", "5, INVALID"})
  void a_key_may_have_several_possible_states(String result, Validity expected) {
    var lossy =
        Model.of(
            "lossy",
            Set.<Object>of(0L),
            KEY,
            (possible, call) -> {
              var next = new HashSet<>(possible);
              if (call.f().equals("write")) {
                next.add(((List<?>) call.input()).get(1));
              } else if (call.seen()) {
                next.retainAll(Set.of(call.output()));
              }
              return next.isEmpty() ? Step.illegal("never written") : Step.to(next);
            });
    assertThat(check(lossy, writeAndRead("[tea 4]", "[tea]", result)).validity())
        .isEqualTo(expected);
  }

  @Test
  void an_undefined_function_is_no_violation() {
    var history = History.parse("p0 invoke raed [tea nil]\np0 ok raed [tea 0]");
    var price = Model.of("price", 0L, CustomKeysTest::price);
    for (Model<?> model : List.of(PRICES, price, new Independent<>("prices", price))) {
      assertThat(check(model, history).validity()).isEqualTo(Validity.UNKNOWN);
    }
  }

  @Test
  void a_malformed_key_gives_an_unknown_verdict() {
    List<Function<Call, Object>> keys =
        List.of(
            call -> null,
            Call::output,
            call -> Optional.empty(),
            call -> new int[] {1},
            call -> call.f().equals("read") ? null : "tea",
            call -> ((List<?>) call.input()).get(1));
    for (var key : keys) {
      for (String result : List.of("0", "4")) {
        var model = Model.of("prices", 0L, key, CustomKeysTest::keyedPrice);
        var verdict = check(model, writeAndRead("[tea 4]", "[tea]", result));
        assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
        assertThat(verdict.reason()).contains("key function");
      }
    }
  }

  @Test
  void a_key_decides_a_history_for_which_the_advice_suggests_one() {
    var lines = new StringBuilder();
    for (int round = 0; round < 87; round++) {
      for (int p = 0; p < 30; p++) {
        lines.append(
            "p%d %s write [%d %d]\n"
                .formatted(p % 15, p < 15 ? "invoke" : "ok", p % 5, 15 * round + p % 15));
      }
      for (int key = 0; key < 5; key++) {
        lines.append("p0 invoke read [%d]\np0 ok read %d\n".formatted(key, 15 * round + key));
      }
    }
    var history = History.parse(lines.toString());
    var whole =
        Model.of(
            "prices",
            Map.<Object, Object>of(),
            (all, call) -> {
              if (keyedPrice(all.getOrDefault(KEY.apply(call), 0L), call)
                  instanceof Model.To<Object> to) {
                var next = new HashMap<>(all);
                next.put(KEY.apply(call), to.state());
                return Step.to(next);
              }
              return Step.illegal("wrong price");
            });
    assertThat(Linearizable.of(whole).budget(50_000).check(history).reason())
        .contains("Model.of(name, initial, key, step)");
    var keyed = Linearizable.of(PRICES).budget(50_000).check(history);
    assertThat(keyed.validity()).isEqualTo(Validity.VALID);
    assertThat(keyed.stats()).containsEntry("keys", 5L);
    assertThat(Linearizable.of(PRICES).budget(1).check(history).reason())
        .contains("undecided")
        .doesNotContain("Model.of");
  }

  @ParameterizedTest
  @CsvSource({
    "key tea value 4, key tea, key tea value 4, VALID",
    "key tea value 4, key tea, key tea value 5, INVALID",
    "[tea 4], [tea nil], 4, VALID",
    "[tea 4], [tea nil], [tea 5], INVALID",
    "4, nil, 4, UNKNOWN",
    "[nil 4], [tea nil], [tea 4], UNKNOWN",
    "[tea 4 5], [tea nil], [tea 4], UNKNOWN",
    "key tea price 4, key tea, 4, UNKNOWN",
    "key tea value 4, key tea, key tea price 4, UNKNOWN"
  })
  void independent_converts_or_rejects_other_forms(
      String write, String read, String result, Validity expected) {
    for (Model<?> one : List.of(Model.of("price", 0L, CustomKeysTest::price), new CasRegister())) {
      var verdict = check(new Independent<>("prices", one), writeAndRead(write, read, result));
      assertThat(verdict.validity()).as("%s", verdict).isEqualTo(expected);
    }
  }

  @Test
  void independent_rejects_a_list_without_its_key_if_there_is_no_schema() {
    var model = new Independent<>("prices", Model.of("price", 0L, CustomKeysTest::price));
    var verdict = check(model, writeAndRead("[tea [4 5]]", "[tea nil]", "[4 5]"));
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("[key value]");
  }
}
