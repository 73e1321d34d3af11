package dev.ordeal.harness.internal.agent;

import static dev.ordeal.harness.internal.agent.AgentCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.agent.Protocol.Failure;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Point;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.internal.agent.SampleCall.Kind;
import dev.ordeal.harness.internal.classpath.CodeSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the agent in a child process, which all tests share. */
@Tag("ci")
class AgentTest {
  private static final String NODE = AgentNode.class.getName();
  private static final String REMOTE = "remote";
  private static final String EMBEDDED = "embedded";

  /** The site of each call, and the points that discovery has reported for all of them. */
  private static final Map<SampleCall, String> SITES = new EnumMap<>(SampleCall.class);

  private static List<Point> discovered;
  private static AgentCluster on;
  @TempDir private static Path folder;

  @BeforeAll
  static void discoverAllCalls() throws IOException {

    var command =
        JavaCommand.of(AgentNode.class)
            .classPath(CodeSources.classPath(AgentNode.class, org.h2.Driver.class))
            .archived(false)
            .arguments(place -> List.of(place.data(), place.listen().toString()));
    on = new AgentCluster(ProcessBackend.of(1, command).readyWhenLogged(AgentNode.READY), folder);
    var found = on.discover(List.of());
    for (SampleCall call : SampleCall.values()) {
      var result = on.run(call, REMOTE);
      assertThat(result.outcome()).as("%s without a fault", call).isEqualTo("ok");
      assertThat(result.isUsable()).as("%s without a fault", call).isTrue();
      SITES.put(call, result.site());
    }
    on.sync();
    discovered = List.copyOf(found);
  }

  @AfterEach
  void healTheClock() {
    on.clocks.heal(on.node);
  }

  @AfterAll
  static void close() {
    if (on != null) {
      on.close();
    }
  }

  private static String point(String side, SampleCall call) {
    return side + " " + call.kind.words + " at " + SITES.get(call);
  }

  private static Stream<String> names(List<Point> points) {
    return points.stream().map(Point::name).distinct();
  }

  static Stream<SampleCall> callsWithPoints() {
    return Stream.of(SampleCall.values()).filter(call -> call.kind != Kind.NONE);
  }

  @Test
  void the_self_test_finds_no_broken_hook() {
    assertThat(on.points.obstacle(on.node)).isEmpty();
    assertThat(on.brokenHooks()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void a_call_has_exactly_its_own_points_at_its_line(SampleCall call) {
    var expected =
        call.kind == Kind.NONE
            ? List.<String>of()
            : List.of(point("before", call), point("after", call));

    assertThat(names(discovered).filter(name -> name.endsWith(" at " + SITES.get(call))))
        .containsExactlyElementsOf(expected);
  }

  @Test
  void a_point_has_its_stack_without_the_frames_of_the_agent() {
    String name = point("after", SampleCall.NIO_FORCE);
    var point = discovered.stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();

    assertThat(point.isAtStart()).isFalse();
    assertThat(point.stack().get(0)).startsWith("sun.nio.ch.FileChannelImpl.force(");
    assertThat(point.stack().get(1)).endsWith("(" + SITES.get(SampleCall.NIO_FORCE) + ")");
  }

  @Test
  void the_commit_inside_a_wrapper_has_no_points() {
    assertThat(names(discovered).filter(name -> name.contains("Connection.commit")))
        .hasSize(4)
        .allMatch(name -> name.contains("SampleCall.java"));
  }

  @ParameterizedTest
  @MethodSource("callsWithPoints")
  void a_call_throws_only_what_the_real_call_throws(SampleCall call) throws IOException {
    var hit = on.arm(point("before", call), true, Ending.THROW);

    var result = on.run(call, REMOTE);

    Class<?> exception = call.kind.exception;
    boolean isOfNetwork = call.isOfJdbc() || call.kind.words.startsWith("socket");
    assertThat(hit).isDone();
    assertThat(await(hit).point()).isEqualTo(point("before", call));
    assertThat(await(hit).failure())
        .isEqualTo(exception == null ? Failure.NONE : isOfNetwork ? Failure.NETWORK : Failure.DISK);
    assertThat(result.outcome()).isEqualTo(exception == null ? "ok" : exception.getName());
    // A constructor that fails to connect returns no socket.
    boolean hasNoSocket = call == SampleCall.SOCKET_CONNECT || call == SampleCall.CHANNEL_CONNECT;
    assertThat(result.isUsable()).isEqualTo(!isOfNetwork || hasNoSocket);
  }

  @ParameterizedTest
  @EnumSource(names = {"SOCKET_WRITE", "CHANNEL_READ", "FILES_MOVE", "DESCRIPTOR_SYNC"})
  void a_call_of_the_jdk_does_not_throw_after_it_has_succeeded(SampleCall call) throws IOException {
    var hit = on.arm(point("after", call), true, Ending.THROW);

    assertThat(on.run(call, REMOTE).outcome()).isEqualTo("ok");
    assertThat(await(hit).failure()).isEqualTo(Failure.NONE);
  }

  @ParameterizedTest
  @EnumSource(names = {"COMMIT", "WRAPPED_COMMIT", "UPDATE"})
  void a_remote_write_that_throws_has_its_effect_only_after_the_call(SampleCall call)
      throws IOException {
    int rows = Integer.parseInt(on.send("rows"));
    var lost = new AgentCluster.Result(SITES.get(call), SQLException.class.getName(), false);

    var _ = on.arm(point("before", call), true, Ending.THROW);
    assertThat(on.run(call, REMOTE)).isEqualTo(lost);
    assertThat(on.send("rows")).isEqualTo("" + rows);

    var _ = on.arm(point("after", call), true, Ending.THROW);
    assertThat(on.run(call, REMOTE)).isEqualTo(lost);
    assertThat(on.send("rows")).isEqualTo("" + (rows + 1));
  }

  @ParameterizedTest
  @EnumSource(names = {"COMMIT", "WRAPPED_COMMIT", "UPDATE", "PREPARED_QUERY"})
  void an_embedded_database_loses_no_connection_although_its_driver_also_has_remote_ones(
      SampleCall call) throws IOException {
    on.run(call, REMOTE);
    for (String side : List.of("before", "after")) {
      var hit = on.arm(point(side, call), true, Ending.THROW);

      assertThat(on.run(call, EMBEDDED).outcome()).as(side).isEqualTo("ok");
      assertThat(await(hit).failure()).as(side).isEqualTo(Failure.NONE);
    }
  }

  @Test
  void a_held_thread_stops_the_io_of_other_threads_until_the_harness_has_acted()
      throws IOException {
    Path data = folder.resolve("data").resolve("n1");
    var held = on.hold("before " + NODE + ".first");

    var race = on.begin("race");
    var hit = await(held);
    await("both threads have started", () -> log().contains("the second thread is"));

    assertThat(log()).contains("the second thread is WAITING");
    assertThat(data.resolve("second")).doesNotExist();
    assertThat(hit.end(Ending.KEEP_WAITING)).isTrue();
    await("the second thread continues", () -> Files.exists(data.resolve("second")));
    assertThat(data.resolve("first")).doesNotExist();
    assertThat(hit.end(Ending.CONTINUE)).isTrue();
    assertThat(AgentCluster.response(race)).isEqualTo("done");
    assertThat(data.resolve("first")).exists();
    assertThat(hit.end(Ending.CONTINUE)).isFalse();
  }

  private static String log() throws IOException {
    return Files.readString(folder.resolve("n1.log"));
  }

  @Test
  void a_named_method_has_points_whether_its_class_is_loaded_or_not() throws IOException {
    String loaded = NODE + ".twice";
    String unloaded = NODE + "$Unloaded.greet";
    var found = on.discover(List.of(), loaded, unloaded);
    var hit = on.arm("after " + loaded, true, Ending.THROW);

    assertThat(on.send("loaded")).isEqualTo("42");
    assertThat(on.send("unloaded")).isEqualTo("hello");

    on.sync();
    assertThat(await(hit).failure()).isEqualTo(Failure.NONE);
    assertThat(names(found))
        .contains("before " + loaded, "after " + loaded, "before " + unloaded, "after " + unloaded);
  }

  @Test
  void a_point_may_name_any_frame_of_the_stack_and_omit_the_line() throws IOException {
    var hit = on.arm("before file sync at Fixture.java", false, Ending.THROW);

    assertThat(on.run(SampleCall.NIO_FORCE, REMOTE).outcome()).isEqualTo("java.io.IOException");
    assertThat(await(hit).point()).matches("before file sync at Fixture.java:\\d+");
    assertThat(on.run(SampleCall.NIO_FORCE, REMOTE).outcome()).isEqualTo("ok");
  }

  @Test
  void code_outside_the_chosen_packages_has_no_points() throws IOException {
    var found = on.discover(List.of("org.example"));
    try {
      on.run(SampleCall.NIO_FORCE, REMOTE);
      on.run(SampleCall.COMMIT, REMOTE);
      on.send("buffered");
      on.sync();

      assertThat(names(found)).isEmpty();
    } finally {
      on.discover(List.of());
    }
  }

  @Test
  void the_writes_of_a_full_buffer_share_one_site() throws IOException {
    var found = on.discover(List.of());

    on.send("buffered");
    on.sync();

    assertThat(names(found)).contains("before file write at BufferedOutputStream.java");
  }

  @Test
  void armed_points_discovery_and_skew_survive_a_restart() throws IOException {
    var processes = on.cluster.capability(Processes.class).orElseThrow();
    var found = on.discover(List.of());
    var hit = on.arm("after file create at AgentNode.java", false, Ending.CONTINUE);
    on.clocks.bump(on.node, Duration.ofHours(1));

    processes.kill(on.node);
    processes.start(on.node);

    String point = await(hit).point();
    assertThat(found).anyMatch(one -> one.name().equals(point) && one.isAtStart());
    assertSkew(Duration.ofHours(1));
    // The other tests need an agent that has seen the remote database.
    on.run(SampleCall.QUERY, REMOTE);
  }

  @Test
  void every_api_shows_a_bump_until_it_is_lifted_or_healed() throws IOException {
    var first = on.clocks.bump(on.node, Duration.ofDays(-2));
    assertSkew(Duration.ofDays(-2));
    on.clocks.bump(on.node, Duration.ofDays(5));
    assertSkew(Duration.ofDays(3));
    first.lift();
    assertSkew(Duration.ofDays(5));
    on.clocks.heal(on.node);
    assertSkew(Duration.ZERO);
  }

  private static void assertSkew(Duration skew) throws IOException {
    on.sync();
    long earliest = System.currentTimeMillis() + skew.toMillis();
    var times = on.times();
    long latest = System.currentTimeMillis() + skew.toMillis();
    times.remove("nanoTime");
    assertThat(times)
        .allSatisfy((api, time) -> assertThat(time).as(api).isBetween(earliest, latest));
  }

  @Test
  void a_rate_changes_the_speed_of_every_api_except_nano_time() throws IOException {
    int rate = 50;
    on.clocks.rate(on.node, rate);
    on.sync();

    long began = System.currentTimeMillis();
    var first = on.times();
    long firstEnded = System.currentTimeMillis();
    await("time passes", () -> System.currentTimeMillis() > firstEnded + 20);
    long secondBegan = System.currentTimeMillis();
    var second = on.times();
    long least = secondBegan - firstEnded - 2;
    long most = System.currentTimeMillis() - began + 2;

    assertThat(second)
        .allSatisfy((api, time) -> {
          int speed = api.equals("nanoTime") ? 1 : rate;
          assertThat(time - first.get(api)).as(api).isBetween(speed * least, speed * most);
        });
  }
}
