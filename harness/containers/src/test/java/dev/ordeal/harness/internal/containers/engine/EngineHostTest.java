package dev.ordeal.harness.internal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.containers.engine.EngineHost.Engine;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests how the host of published container ports is found when the test itself runs in a
 * container.
 */
class EngineHostTest {
  private static final List<String> ROUTES =
      List.of(
          "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask",
          "eth0\t000012AC\t00000000\t0001\t0\t0\t0\t0000FFFF",
          "eth0\t00000000\t010012AC\t0003\t0\t0\t0\t00000000");

  private static final EngineHost JOB = new EngineHost("job", "docker0"::equals, ROUTES);

  private static Engine engine(String machine, String gateway) {
    return new Engine(machine, false, "docker0", Optional.ofNullable(gateway));
  }

  @Test
  void an_engine_that_runs_beside_the_test_publishes_on_loopback() {
    assertThat(JOB.find(engine("job", "172.17.0.1"))).contains("127.0.0.1");
    assertThat(JOB.find(engine("job", null))).contains("127.0.0.1");
  }

  @Test
  void a_rootless_one_does_so_too_though_its_bridge_is_not_seen() {
    var bare = new EngineHost("job", name -> false, ROUTES);
    assertThat(bare.find(new Engine("job", true, "docker0", Optional.of("172.17.0.1"))))
        .contains("127.0.0.1");
  }

  @Test
  void an_engine_whose_socket_was_mounted_publishes_on_its_gateway() {
    assertThat(JOB.find(engine("host", "172.17.0.1"))).contains("172.17.0.1");
  }

  @Test
  void an_engine_without_a_gateway_is_reached_by_the_default_route() {
    assertThat(JOB.find(engine("host", null))).contains("172.18.0.1");
  }

  @Test
  void without_a_default_route_the_host_is_unknown() {
    var closed = new EngineHost("job", name -> false, List.of());
    assertThat(closed.find(engine("host", null))).isEmpty();
  }
}
