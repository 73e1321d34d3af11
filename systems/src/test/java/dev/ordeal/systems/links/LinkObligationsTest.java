package dev.ordeal.systems.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.links.Forwarder.Trait;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a fault which meets only a part of the traffic does not count as a tested link. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class LinkObligationsTest {
  static final Plan LOSSES = Plan.parse("lose-responses app->ledger 0.5, 800 ms of every 1 s");

  /** Asserts that a run is inconclusive, and returns the codes of its findings. */
  static List<String> codes(Run run) {
    assertThatThrownBy(run::assertValid).isInstanceOf(InconclusiveError.class);
    return run.verdict().evidence().causes().stream().map(Gap::code).toList();
  }

  @Test
  void the_connections_of_a_proxy_are_no_bypass(Trial trial) {
    Forwarders.trial(trial, Trait.NO_POOL).run().assertNoViolation();
  }

  @Test
  void a_link_is_unverified_if_both_ends_use_udp(Trial trial) {
    Run run = Forwarders.trial(trial, Trait.USES_UDP).run();

    assertThat(codes(run)).contains("link-unverified:app->ledger");
    assertThat(run.verdict().evidence().gaps()).anyMatch(text -> text.contains("UDP port"));
  }

  @Test
  void an_application_that_switches_to_an_advertised_port_bypasses_its_link(Trial trial) {
    Run run = Forwarders.trial(trial, Trait.BYPASSES_TO_SECOND_PORT).faults(LOSSES).run();

    assertThat(codes(run)).contains("link-bypassed:app->ledger");
  }
}
