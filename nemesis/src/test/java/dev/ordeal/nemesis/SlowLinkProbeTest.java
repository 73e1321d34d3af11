package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.VirtualTime;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a link probe that hangs in real time blocks neither the injection nor the heal. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class SlowLinkProbeTest extends SimulatedFaults {
  private static final Fault CUT = Fault.partition(Shape.pair("n1", "n2")).withoutTraffic();

  private final CompletableFuture<Boolean> testEnded = new CompletableFuture<>();

  @AfterEach
  void releasesTheProbe() {
    testEnded.complete(true);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void the_links_are_restored_and_the_fault_is_not_confirmed(int hangingLook) throws Exception {
    var nemesis = nemesis(CUT);
    var cluster = hangingAt(hangingLook);

    assertThat(Testbed.inject(nemesis, CUT, "a", cluster)).asString().contains("bit=false");
    assertThat(testbed.deliveringLinks()).doesNotContain(new Link("n1", "n2"));
    var healed = Testbed.takeBack(nemesis, CUT, "a", cluster);

    assertThat(String.valueOf(healed)).doesNotContain("bit=true");
    assertThat(testbed.deliveringLinks()).isEqualTo(Testbed.links());
  }

  @Test
  void after_a_probe_was_cut_short_the_next_injection_waits_longer() throws Exception {
    var nemesis = nemesis(CUT);
    var first = hangingAt(2);
    Testbed.inject(nemesis, CUT, "a", first);
    Testbed.takeBack(nemesis, CUT, "a", first);
    long start = System.nanoTime();

    Testbed.inject(nemesis, CUT, "b", hangingAt(2));

    // A lower bound holds however busy the machine is.
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(3));
  }

  /** PostgreSQL on Windows starts a process for each connection before it responds. */
  @Test
  void a_node_that_is_slower_than_the_default_timeout_is_not_taken_for_down() throws Exception {
    var real = testbed.cluster().capability(Probes.class).orElseThrow();
    var slow =
        new Probes() {
          @Override
          public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration timeout) {
            var replies = new HashMap<>(real.links(links, bytes, timeout));
            replies.replaceAll((link, reply) -> late(reply, timeout));
            return replies;
          }

          @Override
          public Reply node(Node node) {
            return node(node, PATIENCE);
          }

          @Override
          public Reply node(Node node, Duration timeout) {
            return late(real.node(node, timeout), timeout);
          }

          private Reply late(Reply reply, Duration timeout) {
            return timeout.compareTo(PATIENCE) > 0 ? reply : new Reply(Answer.SILENT, timeout);
          }
        };
    var cluster = new Lacking(testbed.cluster(), Map.of(Probes.class, Optional.of(slow)));

    assertThat(Testbed.inject(nemesis(CUT), CUT, "a", cluster)).asString().contains("bit=true");
  }

  @Test
  void in_an_experiment_a_node_may_respond_after_a_short_fault_has_ended() throws Exception {
    var real = testbed.cluster().capability(Probes.class).orElseThrow();
    var slow =
        new Probes() {
          @Override
          public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration timeout) {
            return real.links(links, bytes, timeout);
          }

          @Override
          public Reply node(Node node) {
            await().forever().until(() -> testbed.deliveringLinks().contains(new Link("n1", "n2")));
            return real.node(node);
          }
        };
    var cluster =
        new Lacking(
            testbed.cluster(),
            Map.of(
                Probes.class, Optional.of(slow),
                VirtualTime.class, Optional.empty()));
    var nemesis = nemesis(CUT);
    String id = "a #experiment.1";

    Testbed.inject(nemesis, CUT, id, cluster);
    assertThat(Testbed.takeBack(nemesis, CUT, id, cluster)).asString().contains("bit=true");
  }

  private Cluster hangingAt(int look) {
    var real = testbed.cluster().capability(Probes.class).orElseThrow();
    var looks = new AtomicInteger();
    var hanging =
        new Probes() {
          @Override
          public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration timeout) {
            var replies = real.links(links, bytes, timeout);
            if (looks.incrementAndGet() == look) {
              testEnded.join();
            }
            return replies;
          }

          @Override
          public Reply node(Node node) {
            return real.node(node);
          }
        };
    return new Lacking(
        testbed.cluster(),
        Map.of(Probes.class, Optional.of(hanging), VirtualTime.class, Optional.empty()));
  }
}
