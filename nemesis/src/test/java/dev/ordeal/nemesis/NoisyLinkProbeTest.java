package dev.ordeal.nemesis;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Network.Imposed;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Probes.Reply;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the confirmation of 8 ms of latency if cold nodes or a busy machine delay the probes. */
class NoisyLinkProbeTest extends SimulatedFaults {
  private static final Fault SLOW =
      Fault.slow(Shape.pair("n1", "n2"), ofMillis(8)).withoutTraffic();

  /** The times of each link are in milliseconds: its baseline, and then each probe of the fault. */
  @ParameterizedTest
  @CsvSource({
    "1 17, 1 17, true",
    "90 17, 1 17, true",
    "90 17, 20 37, true",
    "90 2, 1 17, false",
    "90 17 2, 1 17, false",
    "90 17, 1 17 2, false",
    "90 17, 20 21, false",
    "90 17, 90 17, false"
  })
  void a_late_baseline_neither_confirms_nor_refutes_the_fault(
      String toFirst, String toSecond, boolean isConfirmed) throws Exception {
    var scripted = new Scripted(toFirst, toSecond);
    var cluster =
        new Lacking(
            testbed.cluster(),
            Map.of(Probes.class, Optional.of(scripted), Network.class, Optional.of(scripted)));

    assertThat(Testbed.inject(nemesis(SLOW), SLOW, "a", cluster))
        .asString()
        .contains("bit=" + isConfirmed);
  }

  @ParameterizedTest
  @CsvSource({"3000 99000, true", "3000 3000, false"})
  void an_experiment_waits_for_the_probes_of_a_busy_machine(String times, boolean isConfirmed)
      throws Exception {
    var scripted = Optional.of(new Scripted(times, times));
    var cluster =
        new Lacking(testbed.cluster(), Map.of(Probes.class, scripted, Network.class, scripted));
    Fault cut = Fault.partition(Shape.pair("n1", "n2")).withoutTraffic();

    assertThat(Testbed.inject(nemesis(cut), cut, "a #experiment.1", cluster))
        .asString()
        .contains("bit=" + isConfirmed);
  }

  private static final class Scripted implements Probes, Network {
    private final String toFirst;
    private final String toSecond;
    private int round;

    Scripted(String toFirst, String toSecond) {
      this.toFirst = toFirst;
      this.toSecond = toSecond;
    }

    @Override
    public Imposed impose(Set<Link> links, Disturbance disturbance) {
      round = 1;
      return () -> {};
    }

    @Override
    public void heal() {}

    @Override
    public Optional<String> objection(Collection<Link> links, Disturbance disturbance) {
      return Optional.empty();
    }

    @Override
    public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration timeout) {
      var replies = new LinkedHashMap<Link, Reply>();
      for (Link link : links) {
        String[] times = (link.to().equals("n1") ? toFirst : toSecond).split(" ");
        long millis = Long.parseLong(times[Math.min(round, times.length - 1)]);
        replies.put(
            link,
            millis > timeout.toMillis()
                ? new Reply(Answer.SILENT, timeout)
                : new Reply(Answer.ANSWERED, ofMillis(millis)));
      }
      round += round > 0 ? 1 : 0;
      return replies;
    }

    @Override
    public Reply node(Node node) {
      return new Reply(Answer.ANSWERED, Duration.ZERO);
    }
  }
}
