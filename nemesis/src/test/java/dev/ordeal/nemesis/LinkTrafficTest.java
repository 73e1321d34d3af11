package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Services.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that a network fault is confirmed only if the system under test sends traffic over an
 * affected link.
 */
class LinkTrafficTest extends SimulatedFaults {
  private static final Fault PAIR = Fault.partition(Shape.pair("n1", "n2"));

  private Map<?, ?> inject(Nemesis nemesis, Fault fault) throws Exception {
    return (Map<?, ?>) Testbed.inject(nemesis, fault, "a", testbed.cluster());
  }

  private Map<?, ?> heal(Nemesis nemesis, Fault fault) throws Exception {
    var reported = Testbed.takeBack(nemesis, fault, "a", testbed.cluster());
    return reported == null ? Map.of() : (Map<?, ?>) reported;
  }

  @Test
  void a_fault_is_confirmed_at_once_if_one_of_its_links_was_just_used() throws Exception {
    var nemesis = nemesis(PAIR);
    testbed.sendMessage("n2", "n1", 1);
    assertThat(inject(nemesis, PAIR).get("bit")).isEqualTo(true);
    assertThat(heal(nemesis, PAIR)).isEmpty();
  }

  @Test
  void a_fault_is_confirmed_at_the_heal_if_it_blocked_traffic() throws Exception {
    for (Cut cut : Cut.values()) {
      var fault = Fault.partition(Shape.pair("n1", "n2"), cut);
      var nemesis = nemesis(fault);
      assertThat(inject(nemesis, fault).get("bit")).isEqualTo(false);
      testbed.pass(Duration.ofMillis(10));
      testbed.sendMessage("n1", "n2", 1);
      testbed.pass(Duration.ofSeconds(3));
      assertThat(heal(nemesis, fault).get("bit")).as("%s", cut).isEqualTo(true);
    }
  }

  @Test
  void a_random_target_is_chosen_among_nodes_with_traffic() throws Exception {
    var fault = Fault.partition(Shape.ONE_PAIR);
    for (long draw = 0; draw < 20; draw++) {
      testbed.sendMessage("n2", "n4", 1);
      var reported = (Map<?, ?>) Testbed.inject(nemesis(fault), fault, draw, testbed.cluster());
      assertThat(reported.get("one-pair")).asString().contains("n2=[n4]", "n4=[n2]");
      assertThat(reported.get("bit")).isEqualTo(true);
      testbed.cluster().capability(Network.class).orElseThrow().heal();
    }
  }

  @Test
  void traffic_on_other_links_confirms_nothing_and_unused_links_are_named() throws Exception {
    var nemesis = nemesis(PAIR);
    testbed.sendMessage("n1", "n3", 1);
    inject(nemesis, PAIR);
    testbed.sendMessage("n3", "n2", 1);
    var reported = heal(nemesis, PAIR);
    assertThat(reported.get("bit")).isEqualTo(false);
    assertThat(reported.get("probe"))
        .asString()
        .isEqualTo(
            "n2 and n1 never communicated: do they need to? If this is intended, use"
                + " .withoutTraffic()");
  }

  @Test
  void old_traffic_does_not_confirm_a_fault() throws Exception {
    var nemesis = nemesis(PAIR);
    testbed.sendMessage("n1", "n2", 1);
    testbed.pass(Duration.ofSeconds(2));
    assertThat(inject(nemesis, PAIR).get("bit")).isEqualTo(false);
    assertThat(heal(nemesis, PAIR).get("probe"))
        .asString()
        .contains("but only at startup or long before the fault");
  }

  @Test
  void the_final_heal_also_reports_confirmations() throws Exception {
    var nemesis = nemesis(PAIR);
    inject(nemesis, PAIR);
    assertThat(nemesis.healAndTell(testbed.cluster()))
        .asString()
        .contains("f=partition", "id=a", "bit=false", "n2 and n1 never communicated");
  }

  @Test
  void a_client_partition_is_confirmed_if_a_client_sends_a_request() throws Exception {
    var fault = Fault.partition(Shape.CLIENTS);
    var nemesis = nemesis(fault);
    assertThat(inject(nemesis, fault).get("bit")).isEqualTo(false);
    assertThat(heal(nemesis, fault).get("probe"))
        .asString()
        .contains("no client ever used")
        .doesNotContain("withoutTraffic");
    inject(nemesis, fault);
    assertThat(testbed.responding()).hasSizeLessThan(Testbed.NAMES.size());
    assertThat(heal(nemesis, fault).get("bit")).isEqualTo(true);
  }

  @Test
  void a_probe_suffices_if_no_traffic_is_expected() throws Exception {
    var fault = PAIR.withoutTraffic();
    var nemesis = nemesis(fault);
    assertThat(inject(nemesis, fault).get("bit")).isEqualTo(true);
    assertThat(heal(nemesis, fault)).isEmpty();
  }

  @Test
  void pushed_messages_confirm_a_refused_link_of_services() throws Exception {
    var broker = new Member("mq", "processes", List.of("n2"), List.of(), false, false);
    var consumer = new Member("app", "processes", List.of("n1"), List.of("mq"), false, false);
    var services = Optional.of(new Services(List.of(broker, consumer)));
    var stack = new Lacking(testbed.cluster(), Map.of(Services.class, services));
    var fault = Fault.partition(Shape.link("n1", "n2"), Cut.REFUSE);
    testbed.sendMessage("n2", "n1", 1);

    var reported = (Map<?, ?>) Testbed.inject(nemesis(fault), fault, "a", stack);

    assertThat(reported.get("bit")).isEqualTo(true);
  }
}
