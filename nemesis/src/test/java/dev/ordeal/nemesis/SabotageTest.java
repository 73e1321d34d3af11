package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.nemesis.Fault.bumpClock;
import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.skewClock;
import static dev.ordeal.nemesis.Fault.strobeClock;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a trial cannot pass unless its faults take effect. If a fault's mechanism does
 * nothing, every trial with that fault is inconclusive. If all mechanisms work and the system is
 * healthy, no trial is inconclusive.
 */
@Tag("ci")
class SabotageTest {
  private static final int SEEDS = Integer.getInteger("ordeal.sabotage", 3);
  private static final int HEALTHY = Integer.getInteger("ordeal.healthy", 50);

  /** Faults that can overlap. Others mask each other: a delay cannot be seen on a cut link. */
  private static final List<Fault> TOGETHER =
      List.of(
          partition(Shape.RANDOM_HALVES),
          partition(Shape.ISOLATE_ONE, Cut.REFUSE),
          kill(Targets.minority()),
          pause(Targets.one()),
          bumpClock(Targets.one(), ofSeconds(-30)),
          strobeClock(Targets.one(), ofSeconds(2), ofMillis(50)),
          skewClock(Targets.one(), 1.5));

  private static final String MEMBERS =
      "MembershipFaultsTest.a_change_that_the_system_ignores_is_not_confirmed";

  private static final String COUNTED =
      "ConnectionFaultsTest.a_fault_that_meets_only_probes_is_not_confirmed";

  private static final String UNHELD =
      "SweepTest.a_fault_of_a_call_needs_a_node_that_waits_where_it_can_occur";
  private static final String STARVED =
      "StarvationFaultsTest.pressure_without_effect_is_not_confirmed";

  /** The faults that this simulated cluster does not support, and the test that sabotages each. */
  private static final Map<String, String> ELSEWHERE =
      Map.ofEntries(
          Map.entry("leave", MEMBERS),
          Map.entry("join", MEMBERS),
          Map.entry("replace", MEMBERS),
          Map.entry("starve-memory", STARVED),
          Map.entry("starve-files", STARVED),
          Map.entry("lose-responses", COUNTED),
          Map.entry("silence", COUNTED),
          Map.entry("hold", COUNTED),
          Map.entry("deliver-late", COUNTED),
          Map.entry("disconnect", COUNTED),
          Map.entry("http-error", COUNTED),
          Map.entry("failover", "FailoverTest.a_name_that_is_not_used_is_not_confirmed"),
          Map.entry("fail-call", UNHELD),
          Map.entry("delay-call", UNHELD),
          Map.entry("exhaust-heap", "JvmFaultsTest.a_fault_without_effect_is_not_confirmed"));

  @TempDir private Path store;

  @Test
  void every_kind_of_fault_that_cannot_be_simulated_is_sabotaged_elsewhere() throws IOException {
    try (var cluster = healthy().open(new Site(7, store, store.resolve("data")))) {
      assertThat(ExampleFaults.all())
          .filteredOn(fault -> !ExampleFaults.isSupported(fault, cluster))
          .extracting(Fault::inject)
          .containsExactlyInAnyOrderElementsOf(ELSEWHERE.keySet());
    }
  }

  /** Returns the faults that can overlap, plus one of every other kind that can be simulated. */
  static List<Fault> faults() {
    var names = TOGETHER.stream().map(Fault::inject).toList();
    var others =
        ExampleFaults.all().stream()
            .filter(fault -> !names.contains(fault.inject()))
            .filter(fault -> !ELSEWHERE.containsKey(fault.inject()));
    return Stream.concat(TOGETHER.stream(), others).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "kill n2, once for 1 s after %s ! kill n2 #2",
        "kill n1, once for 1 s after %s ! kill n1 #2",
        "rolling kill n2,n3, 500 ms of every %s after 1 s ! kill n3 #2",
        "swizzle kill one, a step of 200 ms every 900 s after %s ! swizzle kill one #2",
        "timeline [at %s: kill n2, for 1 s] ! kill n2 #2.1",
        "(pause n3, once for 1 s; then timeline [at %s: kill n2, for 1 s]) ! kill n2 #2.2.1",
        "phases [calm %s] [storm 3 s: kill n2, once for 1 s after 0 s] ! kill n2 #2.storm2",
        "when 5 ok *, after %s: kill n2, once for 1 s after 0 s ! kill n2 #2.*"
      })
  void one_part_of_a_plan_does_not_stand_in_for_another(String part, String name) {
    String plan = "timeline [at 0 s: kill n1, for 1 s]; and " + part;

    run(healthy(), Plan.parse(plan.formatted("2 s")), 1).assertValid();
    Run cutShort = run(healthy(), Plan.parse(plan.formatted("900 s")), 1);

    assertThat(cutShort.verdict().evidence().causes())
        .extracting(Gap::code)
        .containsExactly("fault-not-applied:" + name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "rolling kill all, 1 s of every 900 s after 1 s ! 4",
        "1000000 x kill n1 or 1 x kill n3, 1 s of every 3 s ! 1",
        "swizzle kill all, a step of 900 s every 900 s after 1 s ! 4"
      })
  void one_node_does_not_stand_in_for_another_that_the_plan_names(String plan, int missed) {
    assertThat(run(healthy(), Plan.parse(plan), 1).verdict().evidence().causes())
        .extracting(Gap::code)
        .filteredOn(code -> code.matches("fault-not-applied:kill n\\d"))
        .hasSize(missed);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void a_fault_whose_mechanism_does_nothing_is_never_green(Fault fault) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Run run = run(new Sabotage(healthy()), every(fault, 1), seed);
      assertThat(run.verdict().validity()).isEqualTo(Validity.VALID);
      assertThat(run.outcome()).as("seed %d", seed).isEqualTo(Outcome.INCONCLUSIVE);
      assertThat(run.verdict().evidence().gaps())
          .as("seed %d", seed)
          .singleElement()
          .asString()
          .startsWith("The fault " + fault.inject() + " was never confirmed to take effect: ");
      assertThat(run.text()).contains("hint:        check what the probe observed");
    }
  }

  @ParameterizedTest
  @MethodSource("faults")
  void the_same_fault_is_green_where_its_mechanism_works(Fault fault) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Run run = run(healthy(), every(fault, 1), seed);
      assertThat(run.outcome()).as("seed %d\n%s", seed, run.text()).isEqualTo(Outcome.VALID);
    }
  }

  @Test
  void of_several_faults_the_one_that_does_nothing_is_named() {
    Backend network = new Sabotage(healthy());
    Run run = run(network, all(), 1);
    assertThat(run.verdict().evidence().gaps())
        .hasSize((int) TOGETHER.stream().map(Fault::inject).distinct().count());
  }

  @Test
  @Tag("benchmark")
  void no_healthy_trial_under_all_kinds_of_faults_is_inconclusive() {
    System.out.printf("healthy trials: seeds 1 to %d%n", HEALTHY);
    for (long seed = 1; seed <= HEALTHY; seed++) {
      Run run = run(healthy(), all(), seed);
      assertThat(run.outcome()).as("seed %d\n%s", seed, run.text()).isEqualTo(Outcome.VALID);
    }
  }

  private static Plan every(Fault fault, int at) {
    return fault.every(ofMillis(1_700 + 200L * at)).lasting(ofMillis(600)).after(ofMillis(500));
  }

  private static Plan all() {
    return Plan.together(
        IntStream.range(0, TOGETHER.size())
            .mapToObj(at -> every(TOGETHER.get(at), at))
            .toArray(Plan[]::new));
  }

  private Run run(Backend backend, Plan plan, long seed) {
    var pings =
        new Workload(
            "pings",
            RpcClient.connector(ofMillis(100)),
            invoke("ping").repeat().stagger(ofMillis(10)),
            eachProcess(invoke("ping")),
            "none",
            history -> Verdict.valid());
    return Trial.named("sabotage")
        .on(backend)
        .workload(pings)
        .faults(plan)
        .concurrency(5)
        .time(ofSeconds(5))
        .seed(seed)
        .store(RunStore.at(store).withoutReports())
        .quiet()
        .run();
  }

  /**
   * Returns a backend whose nodes respond independently under any fault, and notify their peers.
   */
  private static Backend healthy() {
    return SimulatedBackend.of(5, name -> new PingNode());
  }
}
