package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.bench.histories.Shape;
import dev.ordeal.bench.histories.Subject;
import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.judge.Suspects;
import dev.ordeal.checkers.models.CasRegister;
import dev.ordeal.checkers.models.FencedLock;
import dev.ordeal.checkers.models.Mutex;
import dev.ordeal.checkers.models.OwnerAwareMutex;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.checkers.models.Semaphore;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the witness of a linearizability violation is minimal: it is not linearizable by
 * itself, but becomes so when any of its essential operations is left unconstrained.
 */
@Tag("ci")
class MinimalWitnessTest {
  private static final int HISTORIES = PropertyTests.cases(1_000);

  /**
   * Anomalies whose witness includes the writer of the value that was read, even if the violation
   * can be proved without it.
   */
  private static final Set<String> CAUSES = Set.of("aborted-read", "future-read");

  /** An invocation and its completion. */
  private record Exchange(Op invoke, Op result) {}

  /**
   * Returns a history of three workers with random intervals and random results. Few such histories
   * are linearizable.
   */
  private static History random(long seed, Function<Random, Exchange> exchange) {
    var random = new Random(seed * 0x9E3779B97F4A7C15L);
    var builder = History.builder();
    int operations = 4 + random.nextInt(4);
    var open = new Op[3];
    int[] process = {0, 1, 2};
    int fresh = 3;
    long time = 0;
    for (int begun = 0; begun < operations; time += random.nextInt(3)) {
      int worker = random.nextInt(3);
      if (open[worker] == null) {
        var next = exchange.apply(random);
        builder.add(next.invoke().withProcess(process[worker]).withTime(time));
        open[worker] = next.result();
        begun++;
      } else {
        boolean seen = random.nextInt(8) > 0;
        Op result = seen ? open[worker] : open[worker].info("timeout");
        builder.add(result.withProcess(process[worker]).withTime(time));
        process[worker] = seen ? process[worker] : fresh++;
        open[worker] = null;
      }
    }
    for (int worker = 0; worker < 3; worker++) {
      if (open[worker] != null) {
        builder.add(open[worker].withProcess(process[worker]).withTime(++time));
      }
    }
    return builder.build();
  }

  private static Exchange exchange(Op invoke, Object result) {
    return new Exchange(invoke, invoke.ok(result));
  }

  /** Returns the operations of a witness. */
  private static List<Operation> operations(List<Op> witness) {
    return History.of(witness).operations().toList();
  }

  private static <S> void proves(Model<S> model, Function<Random, Exchange> exchange) {
    int invalid = 0;
    int supported = 0;
    for (long seed = 1; seed <= HISTORIES; seed++) {
      History history = random(seed, exchange);
      var all = operations(history.clientOps().toList());
      Verdict verdict = Linearizable.of(model).check(history);
      if (BruteForce.hasOrder(all, Set.of(), model)) {
        assertThat(verdict.validity()).as("seed %d", seed).isNotEqualTo(Validity.INVALID);
        continue;
      }
      assertThat(verdict.anomalies()).as("seed %d", seed).hasSize(1);
      if (usesTokenInFlight(history)) {
        assertThat(
                BruteForce.isLinearizable(History.of(verdict.anomalies().get(0).witness()), model))
            .as("seed %d", seed)
            .isFalse();
        continue;
      }
      invalid++;
      supported += isMinimal(model, history, verdict.anomalies().get(0), seed) ? 0 : 1;
    }
    assertThat(invalid).isGreaterThan(HISTORIES / 4);
    assertThat(supported).as("of %d", invalid).isLessThan(invalid / 2);
  }

  /**
   * Returns whether a write needs a token whose acquire is still in flight. No real client can know
   * such a token. The history then stops being linearizable at that write, and becomes so again
   * when the acquire completes, so it has no first violation to which a witness could be reduced.
   */
  private static boolean usesTokenInFlight(History history) {
    return history
        .oks("write")
        .anyMatch(write -> {
          if (!(history.invocation(write).value() instanceof Map<?, ?> input)) {
            return false;
          }
          var grants =
              history.oks("acquire").filter(grant -> token(grant.value()) >= token(input)).toList();
          return grants.stream().allMatch(grant -> grant.index() > write.index())
              && grants.stream()
                  .anyMatch(grant -> history.invocation(grant).time() <= write.time());
        });
  }

  private static long token(Object value) {
    return (Long) ((Map<?, ?>) value).get("token");
  }

  /**
   * Asserts that a witness is minimal. Returns whether the timing of every operation matters, that
   * is, whether none is included merely to support the others.
   */
  private static <S> boolean isMinimal(
      Model<S> model, History history, Anomaly reported, long seed) {
    String context = "seed " + seed + "\n" + history + reported;
    Anomaly anomaly = withoutAddedSuspects(reported, history);
    List<Operation> witness = operations(anomaly.witness());
    assertThat(BruteForce.isLinearizable(History.of(anomaly.witness()), model))
        .as(context)
        .isFalse();
    if (CAUSES.contains(anomaly.name())) {
      assertThat(witness)
          .as(context)
          .allMatch(one -> anomaly.because().contains("p" + one.process()));
      return true;
    }
    assertThat(anomaly.argument()).as(context).isNotEmpty();
    String argument = String.join("\n", anomaly.argument());
    for (Operation one : witness) {
      assertThat(argument).as(context).contains("p" + one.process() + "'s " + one.f());
    }
    List<Set<Operation>> supports = supports(witness, Set.of(), model).distinct().toList();
    assertThat(supports)
        .as(context)
        .anyMatch(support ->
            support.stream()
                .allMatch(one ->
                    isNeeded(one, witness, support, model)
                        || givesTheName(one, anomaly, model)
                        || isNeededAsProof(witness.indexOf(one), anomaly, history, model)));
    return supports.contains(Set.of());
  }

  /**
   * Removes each compare-and-set that is shown only because its result may be the wrong one. The
   * argument does not use it, and {@link WrongResultTest} tests such suspects.
   */
  private static Anomaly withoutAddedSuspects(Anomaly anomaly, History history) {
    String argument = String.join("\n", anomaly.argument());
    var witness = new ArrayList<>(anomaly.witness());
    for (Op result : Suspects.of(anomaly)) {
      if (result.f().equals("cas") && !result.equals(anomaly.breaks())) {
        Op invoke = history.invocation(result);
        if (!argument.contains(
            "p" + invoke.process() + "'s cas " + Notation.value(invoke.value()))) {
          witness.removeAll(List.of(invoke, result));
        }
      }
    }
    return new Anomaly(
        anomaly.name(), anomaly.because(), witness, anomaly.argument(), anomaly.breaks());
  }

  /**
   * Returns the sets of operations that can be relaxed together without permitting an order, and to
   * which no other can be added. There are several if either of two operations can be relaxed, but
   * not both, as with a write of 1 and a cas from 1.
   */
  private static <S> Stream<Set<Operation>> supports(
      List<Operation> witness, Set<Operation> relaxed, Model<S> model) {
    var larger =
        witness.stream()
            .filter(one -> !relaxed.contains(one))
            .map(one -> Stream.concat(relaxed.stream(), Stream.of(one)).collect(Collectors.toSet()))
            .filter(more -> !BruteForce.hasOrder(witness, more, model))
            .toList();
    return larger.isEmpty()
        ? Stream.of(relaxed)
        : larger.stream().flatMap(more -> supports(witness, more, model));
  }

  /** Returns whether removing this operation would make another one in the witness redundant. */
  private static <S> boolean isNeeded(
      Operation one, List<Operation> witness, Set<Operation> support, Model<S> model) {
    List<Operation> rest = witness.stream().filter(other -> !other.equals(one)).toList();
    return rest.stream()
        .filter(other -> !support.contains(other))
        .anyMatch(other -> {
          var relaxed = new HashSet<>(support);
          relaxed.remove(one);
          relaxed.add(other);
          return !BruteForce.hasOrder(rest, relaxed, model);
        });
  }

  /** Returns whether the checker, or the model's rules, name the anomaly differently without it. */
  private static boolean givesTheName(Operation one, Anomaly anomaly, Model<?> model) {
    History rest = History.of(anomaly.witness()).filter(op -> op.index() != one.invoke().index());
    Verdict verdict = Linearizable.of(model).check(rest);
    return verdict.anomalies().stream().noneMatch(other -> other.name().equals(anomaly.name()))
        || BruteForce.brokenRules(operations(anomaly.witness()), model).contains(anomaly.name())
            && !BruteForce.brokenRules(rest.operations().toList(), model).contains(anomaly.name());
  }

  /**
   * Returns whether other operations of the history would explain the witness without its n-th
   * operation, so that it would no longer prove a violation of the history.
   */
  private static boolean isNeededAsProof(int n, Anomaly anomaly, History history, Model<?> model) {
    var kept =
        new ArrayList<>(
            anomaly.witness().stream()
                .filter(op -> !op.type().completes())
                .map(Op::index)
                .toList());
    kept.remove(/* index */ n);
    List<Operation> all = history.operations().toList();
    return IntStream.range(0, 1 << all.size())
        .mapToObj(subset ->
            IntStream.range(0, all.size())
                .filter(i -> (subset >> i & 1) == 1 || kept.contains(all.get(i).invoke().index()))
                .mapToObj(all::get)
                .toList())
        .anyMatch(some -> BruteForce.hasOrder(some, Set.of(), model));
  }

  @Test
  void of_a_register_with_few_values() {
    proves(
        new Register(),
        random ->
            random.nextBoolean()
                ? exchange(Op.invoke("read"), random.nextInt(4) == 0 ? null : random.nextInt(2))
                : exchange(Op.invoke("write", random.nextInt(2)), null));
  }

  @Test
  void of_a_register_whose_writes_differ() {
    int[] last = {0};
    proves(
        new Register(),
        random ->
            random.nextBoolean()
                ? exchange(Op.invoke("read"), Math.max(0, last[0] - random.nextInt(3)))
                : exchange(Op.invoke("write", ++last[0]), null));
  }

  @Test
  void of_a_cas_register() {
    proves(new CasRegister(), MinimalWitnessTest::casOrOther);
  }

  @ParameterizedTest
  @ValueSource(longs = {4888, 10516})
  void of_a_lost_update_includes_the_write_of_its_value(long seed) {
    History history = random(seed, MinimalWitnessTest::casOrOther);
    Anomaly anomaly = Linearizable.of(new CasRegister()).check(history).anomalies().get(0);
    isMinimal(new CasRegister(), history, anomaly, seed);
    assertThat(anomaly.witness()).extracting(Op::f).contains("write");
  }

  @ParameterizedTest
  @ValueSource(longs = {11591, 17073, 30453, 37911, 46301})
  void that_also_shows_a_suspect_is_otherwise_minimal(long seed) {
    History history = random(seed, MinimalWitnessTest::casOrOther);
    Anomaly anomaly = Linearizable.of(new CasRegister()).check(history).anomalies().get(0);

    isMinimal(new CasRegister(), history, anomaly, seed);
    assertThat(withoutAddedSuspects(anomaly, history).witness())
        .hasSize(anomaly.witness().size() - 2);
  }

  private static Exchange casOrOther(Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> exchange(Op.invoke("read"), random.nextInt(3));
      case 1 -> exchange(Op.invoke("write", random.nextInt(3)), null);
      default -> exchange(Op.invoke("cas", List.of(random.nextInt(3), random.nextInt(3))), null);
    };
  }

  /**
   * No single operation explains the value that p2 reads: that takes a write and a chain of swaps.
   */
  @ParameterizedTest
  @CsvSource({"1, nil", "3, nil", "3, 2", "3, 3", "100, nil", "100, 99"})
  void of_a_stale_read_after_a_chain_of_swaps_shows_that_read(int swaps, String stale) {
    var text = new StringBuilder("p1 invoke write 0\np1 ok write 0\n");
    int last = swaps + 1;
    for (int value = 1; value <= last; value++) {
      text.append("p1 invoke cas [%d %d]\np1 ok cas [%1$d %2$d]\n".formatted(value - 1, value));
    }
    text.append("p2 invoke read\np2 ok read " + last + "\np3 invoke read\np3 ok read " + stale);
    var history = History.parse(text.toString());
    var checker = Linearizable.of(new CasRegister());
    for (var each : List.of(checker, checker.bySearchAlone())) {
      Anomaly anomaly = each.check(history).anomalies().get(0);
      assertThat(anomaly.because()).contains("p3");
      assertThat(anomaly.witness())
          .as("the stale read, and an operation that shows a later value")
          .contains(history.get(history.size() - 1))
          .hasSizeGreaterThanOrEqualTo(4);
    }
  }

  private static Exchange turn(Random random) {
    return exchange(Op.invoke(random.nextInt(5) < 3 ? "acquire" : "release"), null);
  }

  @Test
  void of_a_mutex() {
    proves(new Mutex(), MinimalWitnessTest::turn);
  }

  /**
   * Each history has too few acquires for its releases, and a second cause of the same violation.
   */
  @ParameterizedTest
  @ValueSource(longs = {1062, 2713, 36546})
  void of_a_mutex_with_two_causes(long seed) {
    History history = random(seed, MinimalWitnessTest::turn);
    Verdict verdict = Linearizable.of(new Mutex()).check(history);
    isMinimal(new Mutex(), history, verdict.anomalies().get(0), seed);
  }

  @Test
  void of_a_mutex_with_owners() {
    proves(new OwnerAwareMutex(), MinimalWitnessTest::turn);
  }

  @Test
  void of_a_fenced_lock() {
    long[] granted = {0};
    proves(
        new FencedLock(),
        random -> {
          long token = Math.max(1, granted[0] - random.nextInt(2));
          var written = Map.of("token", token, "value", random.nextInt(2));
          return switch (random.nextInt(5)) {
            case 0, 1 ->
                exchange(Op.invoke("acquire"), Map.of("token", granted[0] += random.nextInt(3)));
            case 2 -> exchange(Op.invoke("release", Map.of("token", token)), null);
            case 3 -> exchange(Op.invoke("write", written), null);
            default -> exchange(Op.invoke("read"), written);
          };
        });
  }

  @Test
  void of_two_simultaneous_holders_ignores_other_lock_operations() {
    var turns = new StringBuilder();
    for (int turn = 0; turn < 40; turn++) {
      String one = "p" + turn % 5;
      turns.append(one + " invoke acquire\n" + one + " ok acquire\n");
      turns.append(one + " invoke release\n" + one + " ok release\n");
    }
    String both =
        """
        p1 invoke acquire
        p1 ok acquire
        p2 invoke acquire
        p2 ok acquire
        p1 invoke release
        p1 ok release
        """;
    for (Model<?> model : List.of(new Mutex(), new OwnerAwareMutex(), new Semaphore(1))) {
      Verdict verdict = Linearizable.of(model).check(History.parse(turns + both));
      Anomaly anomaly = verdict.anomalies().get(0);
      assertThat(anomaly.name()).as(model.name()).isEqualTo("mutual-exclusion");
      assertThat(anomaly.witness()).as(model.name()).hasSizeBetween(4, 6);
      assertThat(anomaly.witness()).allMatch(op -> op.index() >= 160, model.name());
    }
  }

  @Test
  void that_has_to_grow_includes_no_later_operations() {
    // The first release of p2 explains the two acquires that find the lock taken.
    var history =
        History.parse(
            """
            0.00s p1 invoke acquire
            0.01s p2 invoke release
            0.05s p0 invoke acquire
            0.06s p1 ok acquire
            0.07s p0 ok acquire
            0.09s p2 ok release
            0.13s p1 invoke acquire
            0.16s p1 ok acquire
            0.17s p1 invoke acquire
            0.17s p2 invoke release
            0.23s p2 ok release
            0.25s p2 invoke release
            0.25s p1 ok acquire
            0.33s p2 ok release
            """);
    var special = Linearizable.of(new Mutex()).check(history);
    var searched = Linearizable.of(new Mutex()).bySearchAlone().check(history);
    assertThat(special.stats()).containsEntry("algorithm", "lazy-earliest-deadline");
    var witness = special.anomalies().get(0).witness();
    assertThat(witness).isEqualTo(searched.anomalies().get(0).witness());
    assertThat(witness).hasSize(10).allMatch(op -> op.time() < 250_000_000, "no last release");
  }

  @Test
  @Tag("benchmark")
  void of_thousands_of_operations_is_small() {
    for (String name : List.of("register", "cas-register", "mutex", "owner-aware-mutex")) {
      var subject = Subject.named(name);
      for (int size : new int[] {2_000, 10_000}) {
        var shape = Shape.of(size, 10).withViolation();
        showsFew(subject.model(), subject.history(shape), name + " " + size);
      }
    }
  }

  private static <S> void showsFew(Model<S> model, History history, String context) {
    for (var checker : List.of(Linearizable.of(model), Linearizable.of(model).bySearchAlone())) {
      Verdict verdict = checker.check(history);
      assertThat(verdict.validity()).as(context + verdict.reason()).isEqualTo(Validity.INVALID);
      assertThat(verdict.anomalies()).as(context).hasSize(1);
      Anomaly anomaly = verdict.anomalies().get(0);
      var witness = operations(anomaly.witness());
      assertThat(witness).as(context).hasSizeLessThan(10);
      assertThat(BruteForce.hasOrder(witness, Set.of(), model)).as(context).isFalse();
      assertThat(anomaly.argument()).as(context).isNotEmpty();
    }
  }
}
