package dev.ordeal.workloads.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Run;
import dev.ordeal.history.History;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests every built-in checker for this property: a fault that begins after all operations of a
 * witness never makes an invalid history valid. The histories are runs of the conformance suite's
 * buggy services, which {@link CoverageTest} demands of every workload, and {@link #VIOLATIONS}.
 */
@Tag("ci")
class LaterFaultsTest {
  private static final String ENTRIES = "dev.ordeal.workloads.conformance.Entries#selected";
  private static final long SEED = Long.getLong("ordeal.seed", 1);
  private static final int ATTEMPTS = 20;

  /** Sequential histories. A step is a process, a function, its input and its result. */
  private static final List<String> VIOLATIONS =
      List.of(
          "p0 acquire||holder-node n1; p1 acquire||holder-node n2",
          "p0 acquire||holder-node n1; p1 acquire||holder-node n2; p1 release||; p0 release||",
          "p0 acquire||; p1 acquire||",
          "p0 acquire||token 2; p1 acquire||token 1",
          "p0 write|1|1; p0 write|2|2; p0 read||1",
          "p0 write|[7 1]|[7 1]; p0 write|[7 2]|[7 2]; p0 read|[7 nil]|[7 1]",
          "p0 put|{key k value a}|; p0 get|{key k}|{key k value b}",
          "p0 add|1|1; p0 read||7",
          "p0 add|1|1; p0 read||[7]",
          "p0 add|1|true; p0 contains|1|false",
          "p0 append|1|1; p0 read||[7]",
          "p0 enqueue|1|1; p0 dequeue||7",
          "p0 push|1|1; p0 pop||7",
          "p0 insert|1|1; p0 poll||7",
          "p0 generate||1; p1 generate||1",
          "p0 open|{a 5 b 5}|; p0 read||{a 5 b 4}",
          "p0 txn|[[w 1 1]]|[[w 1 1]]; p0 txn|[[r 1 nil]]|[[r 1 7]]",
          "p0 txn|[[append 1 1]]|[[append 1 1]]; p0 txn|[[r 1 nil]]|[[r 1 [7]]]");

  @TempDir private Path store;

  static Stream<String> names() {
    return Stream.concat(
        Checkers.names().stream(),
        Arrays.stream(Isolation.values()).map(level -> "isolation-" + level.word()));
  }

  @ParameterizedTest
  @MethodSource("names")
  void no_later_fault_hides_a_short_violation(String name) {
    Checker checker = Checkers.named(name).orElseThrow();
    var invalid =
        VIOLATIONS.stream()
            .filter(text -> checker.check(history(text)).validity() == Validity.INVALID)
            .toList();
    if (invalid.isEmpty()) {
      assertThat(checkersOfWorkloads()).as("add a violation for this checker").contains(name);
    }
    for (String text : invalid) {
      for (long seed = SEED; seed < SEED + 3; seed++) {
        LaterFaults.check(name + " on " + text, checker, history(text), seed, true);
      }
    }
  }

  /** Entries take different bugs, so that similar entries cover more of them together. */
  @ParameterizedTest
  @MethodSource(ENTRIES)
  void no_later_fault_hides_a_bug(Entry entry) {
    int position = Entries.all().stream().map(Entry::name).toList().indexOf(entry.name());
    boolean isChecked = false;
    for (long at = SEED; !isChecked && at < SEED + ATTEMPTS; at++) {
      isChecked =
          check(
              entry,
              entry.bugs().get(Math.floorMod(position + at, entry.bugs().size())),
              at,
              false);
    }
    assertThat(isChecked).as("a bug of %s is reported", entry).isTrue();
  }

  @Tag("benchmark")
  @ParameterizedTest
  @MethodSource(ENTRIES)
  void no_later_fault_hides_any_bug(Entry entry) {
    assertAll(entry.bugs().stream().map(bug -> () -> check(entry, bug, SEED, true)));
  }

  /** Returns whether the workload's checker finds the run invalid. */
  private boolean check(Entry entry, Entry.Bug bug, long seed, boolean isThorough) {
    var prepared = new Conformance(entry, store).prepare(seed, Set.of(bug.trait()));
    Run run = prepared.trial().run();
    Checker checker = prepared.workload().checker();
    boolean isInvalid = checker.check(run.history()).validity() == Validity.INVALID;
    if (isInvalid) {
      LaterFaults.check(prepared.label(), checker, run.history(), seed, isThorough);
    }
    return isInvalid;
  }

  private static Set<String> checkersOfWorkloads() {
    return Entries.all().stream()
        .map(entry -> entry.workload().apply(new Testbed(new SplittableRandom(1), 3, Set.of())))
        .map(workload -> workload.checkerName())
        .collect(Collectors.toSet());
  }

  private static History history(String steps) {
    var text = new StringBuilder();
    int second = 0;
    for (String step : steps.split("; ")) {
      String[] parts = step.split("\\|", -1);
      text.append("%ds %s %s%n".formatted(++second, parts[0].replace(" ", " invoke "), parts[1]));
      text.append("%ds %s %s%n".formatted(++second, parts[0].replace(" ", " ok "), parts[2]));
    }
    return History.parse(text.toString());
  }
}
