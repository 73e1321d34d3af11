package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.history.Op;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.RunInfo.ServiceInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the plan that is derived from services, in virtual time. */
@Tag("ci")
class DependenciesOfTest {
  @TempDir private Path folder;

  private Run run(Plan plan, int seconds, Function<Testbed, Cluster> cluster) throws IOException {
    return SimulatedServices.run(folder, plan, seconds, cluster);
  }

  private Run run(String plan, int seconds, int restart) throws IOException {
    return run(
        Plan.parse(plan), seconds, testbed -> SimulatedServices.of(testbed, ofSeconds(restart)));
  }

  /** Returns the injections as plan text. */
  private static List<String> injected(Run run) {
    return Rehearsal.ops(run).stream()
        .filter(op -> op.value() instanceof Map<?, ?> value && value.containsKey("draw"))
        .map(op -> String.valueOf(((Map<?, ?>) op.value()).get("id")).replaceFirst(" #.*", ""))
        .toList();
  }

  private static List<String> names(Run run) {
    return Events.all(run.history(), RunEvent.Step.class).map(one -> one.event().name()).toList();
  }

  private static List<Long> times(Run run, String f) {
    return Rehearsal.ops(run).stream().filter(op -> op.f().equals(f)).map(Op::time).toList();
  }

  @Test
  void every_link_meets_its_faults_and_silence_follows_the_last_restart() throws IOException {
    Run run = run("dependencies-of app", 400, 3).assertValid();

    for (String link : List.of("app->db", "app->cache", "app->pay")) {
      assertThat(names(run))
          .contains(
              link + ": lose responses at random",
              link + ": refuse connections for 1500 ms",
              link + ": silence the open connections");
    }
    assertThat(names(run))
        .contains("app: kill n1", "app: pause n2", "app->pay: return errors at random")
        .allMatch(name -> name.startsWith("app"));
    assertThat(injected(run))
        .map(text -> text.split(" ")[0])
        .containsOnly(
            "lose-responses",
            "http-error",
            "slow",
            "partition",
            "silence",
            "reset",
            "kill",
            "pause");
    long lastRestart = Collections.max(times(run, "restart"));
    assertThat(times(run, "silence")).isNotEmpty().allMatch(at -> at > lastRestart);
  }

  @Test
  void replicas_that_exchange_traffic_get_no_experiments_of_a_cluster() throws IOException {
    var ofPeers = Optional.of(new BusyTraffic(Map.of(), Map.of()));
    Run run =
        run(
            Plan.dependenciesOf("app"),
            400,
            testbed ->
                new Lacking(
                    SimulatedServices.of(testbed, Duration.ZERO), Map.of(Traffic.class, ofPeers)));

    assertThat(names(run.assertValid())).isEqualTo(names(run("dependencies-of app", 400, 0)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dependencies-of app", "everything"})
  void excluding_the_silence_of_a_link_excludes_its_silent_losses(String plan) throws IOException {
    assertThat(names(run(plan + " but silence app->db", 1000, 0)))
        .contains("app->cache: silence new connections")
        .noneMatch(name -> name.startsWith("app->db: silence"));
  }

  @Test
  void a_phase_in_which_a_link_met_no_fault_is_inconclusive() throws IOException {
    assertThat(codes(run("phases [storm 8 s: dependencies-of app]", 10, 2)))
        .contains("fault-not-applied");
  }

  private static List<String> codes(Run run) {
    return run.verdict().evidence().causes().stream().map(Gap::code).toList();
  }

  private Run sparing(String plan, BiPredicate<Link, Network.Disturbance> isSpared)
      throws IOException {
    return run(
        Plan.parse(plan),
        400,
        testbed -> {
          var cluster = SimulatedServices.of(testbed, Duration.ZERO);
          var network = new Sparing(cluster.capability(Network.class).orElseThrow(), isSpared);
          return new Lacking(cluster, Map.of(Network.class, Optional.of(network)));
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dependencies-of app",
        "partition app->db, every 9 s; and partition app->cache, every 7 s"
      })
  void a_link_on_which_nothing_is_confirmed_makes_the_run_inconclusive(String plan)
      throws IOException {
    assertThat(codes(sparing(plan, (link, any) -> link.to().equals("n4"))))
        .containsOnly("link-untested:app->cache");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Network.Disturbance.Silencing.class,
        Network.Disturbance.LosingResponses.class,
        Network.Disturbance.Severed.class
      })
  void each_announced_kind_of_fault_must_take_effect_on_each_link(Class<?> kind)
      throws IOException {
    Run run =
        sparing(
            "dependencies-of app",
            (link, fault) -> link.to().equals("n4") && kind.isInstance(fault));

    assertThat(codes(run)).containsExactly("link-untested:app->cache");
  }

  @ParameterizedTest
  @ValueSource(strings = {"everything", "shifts within 1 s"})
  void a_named_plan_fits_an_application_with_one_database(String plan) throws IOException {
    assertThat(codes(run(plan + " exempting n2,cache,pay", 30, 0)))
        .noneMatch(code -> code.matches("link-.*|.*:(slow|partition)"));
  }

  @Test
  void a_named_plan_leaves_out_its_link_faults_if_no_link_remains() throws IOException {
    var silent = Optional.of(new DirectTraffic(Set.of(), false));
    Run run =
        run(
            Plan.parse("everything exempting db,cache,pay"),
            20,
            testbed ->
                new Lacking(
                    SimulatedServices.of(testbed, Duration.ZERO), Map.of(Traffic.class, silent)));

    assertThat(run.verdict().evidence().faults())
        .containsKey("kill")
        .doesNotContainKeys("slow", "partition");
  }

  /** A network in which some faults have no effect. */
  private record Sparing(Network real, BiPredicate<Link, Disturbance> isSpared) implements Network {
    @Override
    public Imposed impose(Set<Link> links, Disturbance disturbance) {
      return links.stream().anyMatch(link -> isSpared.test(link, disturbance))
          ? () -> {}
          : real.impose(links, disturbance);
    }

    @Override
    public void heal() {
      real.heal();
    }
  }

  @Test
  void excluded_faults_and_exempt_services_are_spared() throws IOException {
    Run run =
        run(
            "dependencies-of app exempting cache,n2 but http-error app->pay 503, pause app",
            400,
            1);
    run.assertValid();
    assertThat(injected(run))
        .contains("kill n1")
        .noneMatch(text -> text.matches("(http-error|pause).*|.*(cache|n2).*"));
    assertThat(run.history().stream().filter(Op::isNemesis).map(Op::value).map(String::valueOf))
        .noneMatch(value -> value.contains("n3=[n1, n2]"))
        .anyMatch(value -> value.contains("n3=[n1]"));
  }

  @Test
  void a_run_stores_its_services_and_can_be_replayed() throws IOException {
    Run run = run("dependencies-of app", 100, 0);
    assertThat(StoredRun.open(run.directory()).info().cluster().services())
        .hasSize(4)
        .contains(new ServiceInfo("pay", "running", List.of("n5"), List.of(), true, true));
    Run replay = run(Plan.of(run.history()).text(), 100, 0);
    replay.assertValid();
    assertThat(injected(replay)).isEqualTo(injected(run));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "dependencies-of shop ! names an unknown service; the services are [db, cache, pay, app]",
        "dependencies-of db ! declare the dependencies with dependsOn",
        "dependencies-of app exempting app ! no link to test, because it exempts [app]",
        "kill pay ! the fault 'kill pay' targets the service pay, which is exempt from faults",
        "pause n1,n5 ! the service pay, which is exempt",
        "stall db 1 s ! at n3, the simulated backend cannot stall nodes: n3 is no JVM",
        "full-disk cache ! at n4, the simulated backend cannot fill the disks of nodes: n4 has"
            + " none",
        "kill ap ! unknown node ap; the nodes are [n1, n2, n3, n4, n5], and the services are [db,",
        "silence app->bd ! unknown node bd"
      })
  void a_plan_that_does_not_fit_the_services_is_rejected(String plan, String message) {
    assertThatThrownBy(() -> run(plan, 10, 0))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining(message);
  }

  /**
   * Returns the services api (n1) and worker (n2), which share db. Only the worker uses bank. The
   * links of a job need no faults.
   */
  private static Cluster withWorker(Testbed testbed, Optional<Traffic> traffic) {
    var services =
        List.of(
            new Member("db", "processes", List.of("n3"), List.of(), false, false),
            new Member("bank", "processes", List.of("n4"), List.of(), false, true),
            new Member("api", "processes", List.of("n1"), List.of("db"), false, true),
            new Member(
                "job",
                "processes",
                List.of("n5"),
                List.of("db"),
                true,
                false,
                true,
                Duration.ZERO,
                false),
            new Member("worker", "processes", List.of("n2"), List.of("db", "bank"), false, false));
    return new Lacking(
        SimulatedServices.of(testbed, Duration.ZERO),
        Map.of(Services.class, Optional.of(new Services(services)), Traffic.class, traffic));
  }

  private List<String> findings(
      Plan plan, Map<Link, Long> requests, Map<Link, List<Duration>> pending) throws IOException {
    return codes(
        run(
            plan,
            60,
            testbed -> withWorker(testbed, Optional.of(new BusyTraffic(requests, pending)))));
  }

  @Test
  void each_declared_link_needs_a_plan_unless_it_is_idle_or_exempt() throws IOException {
    var api = Plan.dependenciesOf("api");
    var requests = Map.of(new Link("n2", "n3"), 9L, new Link("n2", "n4"), 0L);

    assertThat(findings(api, requests, Map.of())).containsExactly("link-unplanned:worker->db");
    assertThat(findings(api.exempting("worker"), requests, Map.of())).isEmpty();
    assertThat(findings(Plan.together(api, Plan.dependenciesOf("worker")), Map.of(), Map.of()))
        .isEmpty();
  }

  @Test
  void undeclared_use_and_hung_connections_make_the_run_inconclusive() throws IOException {
    var requests = Map.of(new Link("n1", "n4"), 9L, new Link("n4", "n1"), 0L);
    var hung = Map.of(new Link("n1", "n3"), List.of(ofSeconds(120)));

    assertThat(findings(Plan.dependenciesOf("api").exempting("worker"), requests, hung))
        .containsExactlyInAnyOrder("link-unplanned:api->bank", "connections-hung:api->db");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_unused_link_is_blamed_on_the_dependent(boolean isBypassed) throws IOException {
    var traffic = new DirectTraffic(isBypassed ? Set.of(new Link("n2", "n4")) : Set.of(), false);
    var plan = Plan.parse("partition worker|bank, once for 2 s after 1 s");
    Run run = run(plan, 10, testbed -> withWorker(testbed, Optional.of(traffic)));
    assertThat(String.join(" ", run.verdict().evidence().gaps()))
        .contains("n2 never used its address for n4: does it connect to ${bank.address}?")
        .doesNotContain("packets()", "peers()");
    assertThat(run.verdict().evidence().causes())
        .filteredOn(gap -> gap.cause() == Gap.Cause.LINK_BYPASSED)
        .extracting(Gap::text)
        .isEqualTo(
            isBypassed
                ? List.of(
                    "Direct connections bypassed the link worker->bank, so faults missed them: n2"
                        + " to n4.")
                : List.of());
  }

  @Test
  void a_target_that_is_down_is_reported_as_down() throws IOException {
    var plan = Plan.parse("kill worker, once for 20 s; and pause worker, once for 1 s after 2 s");
    assertThat(run(plan, 10, testbed -> withWorker(testbed, Optional.empty())).text())
        .containsIgnoringWhitespaces("no node matches 'worker': n2 is down", "restartsOnExit()")
        .doesNotContain(".leader(");
  }

  @Test
  void a_cluster_without_services_is_rejected() {
    assertThatThrownBy(() -> run(Plan.dependenciesOf("app"), 10, Testbed::cluster))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("requires services");
  }
}
