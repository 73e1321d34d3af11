package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that a network fault is confirmed only if the system under test sends traffic over an
 * affected link.
 */
class LinkTrafficTest extends SimulatedFaults {
  private static final Fault PAIR = Fault.partition(Shape.pair("n1", "n2"));

  private Map<?, ?> inject(Nemesis nemesis, Fault fault) throws Exception {
    return (Map<?, ?>) World.inject(nemesis, fault, "a", world.cluster());
  }

  private Map<?, ?> heal(Nemesis nemesis, Fault fault) throws Exception {
    var told = World.takeBack(nemesis, fault, "a", world.cluster());
    return told == null ? Map.of() : (Map<?, ?>) told;
  }

  @Test
  void it_bites_at_once_if_a_node_has_just_used_one_of_them() throws Exception {
    var nemesis = nemesis(PAIR);
    world.tell("n2", "n1", 1);
    assertThat(inject(nemesis, PAIR).get("bit")).isEqualTo(true);
    assertThat(heal(nemesis, PAIR)).isEmpty();
  }

  @Test
  void it_is_told_at_the_heal_to_have_bitten_if_a_node_spoke_in_vain() throws Exception {
    for (Cut cut : Cut.values()) {
      var fault = Fault.partition(Shape.pair("n1", "n2"), cut);
      var nemesis = nemesis(fault);
      assertThat(inject(nemesis, fault).get("bit")).isEqualTo(false);
      world.pass(Duration.ofMillis(10));
      world.tell("n1", "n2", 1);
      world.pass(Duration.ofSeconds(3));
      assertThat(heal(nemesis, fault).get("bit")).as("%s", cut).isEqualTo(true);
    }
  }

  @Test
  void who_is_drawn_by_chance_is_one_whom_it_concerns() throws Exception {
    var fault = Fault.partition(Shape.ONE_PAIR);
    for (long draw = 0; draw < 20; draw++) {
      world.tell("n2", "n4", 1);
      var told = (Map<?, ?>) World.inject(nemesis(fault), fault, draw, world.cluster());
      assertThat(told.get("one-pair")).asString().contains("n2=[n4]", "n4=[n2]");
      assertThat(told.get("bit")).isEqualTo(true);
      world.cluster().capability(Network.class).orElseThrow().heal();
    }
  }

  @Test
  void it_does_not_bite_if_only_others_talk_and_who_never_did_is_named() throws Exception {
    var nemesis = nemesis(PAIR);
    world.tell("n1", "n3", 1);
    inject(nemesis, PAIR);
    world.tell("n3", "n2", 1);
    var told = heal(nemesis, PAIR);
    assertThat(told.get("bit")).isEqualTo(false);
    assertThat(told.get("probe"))
        .asString()
        .isEqualTo(
            "n2 and n1 never communicated: do they need to? If this is intended, use"
                + " .withoutTraffic()");
  }

  @Test
  void what_was_said_long_ago_does_not_make_it_bite() throws Exception {
    var nemesis = nemesis(PAIR);
    world.tell("n1", "n2", 1);
    world.pass(Duration.ofSeconds(2));
    assertThat(inject(nemesis, PAIR).get("bit")).isEqualTo(false);
    assertThat(heal(nemesis, PAIR).get("probe"))
        .asString()
        .contains("but only at startup or long before the fault");
  }

  @Test
  void what_the_end_of_a_trial_heals_is_told_as_well() throws Exception {
    var nemesis = nemesis(PAIR);
    inject(nemesis, PAIR);
    assertThat(nemesis.healAndTell(world.cluster()))
        .asString()
        .contains("f=partition", "id=a", "bit=false", "n2 and n1 never communicated");
  }

  @Test
  void clients_are_cut_off_if_one_of_them_asks() throws Exception {
    var fault = Fault.partition(Shape.CLIENTS);
    var nemesis = nemesis(fault);
    assertThat(inject(nemesis, fault).get("bit")).isEqualTo(false);
    assertThat(heal(nemesis, fault).get("probe")).asString().contains("no client ever used");
    inject(nemesis, fault);
    assertThat(world.answering()).hasSizeLessThan(World.NAMES.size());
    assertThat(heal(nemesis, fault).get("bit")).isEqualTo(true);
  }

  @Test
  void where_silence_is_meant_a_probe_suffices() throws Exception {
    var fault = PAIR.withoutTraffic();
    var nemesis = nemesis(fault);
    assertThat(inject(nemesis, fault).get("bit")).isEqualTo(true);
    assertThat(heal(nemesis, fault)).isEmpty();
  }
}
