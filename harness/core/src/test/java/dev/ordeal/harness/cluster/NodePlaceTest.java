package dev.ordeal.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodePlaceTest {
  private static final NodePlace.Port PEER =
      new NodePlace.Port(at(12), new TreeMap<>(Map.of("n1", at(11), "n3", at(13))));

  private static final NodePlace PLACE =
      new NodePlace(
          "n2",
          at(2),
          new TreeMap<>(Map.of("n1", at(1), "n3", at(3))),
          "/data",
          new TreeMap<>(Map.of("peer", PEER)),
          List.of(),
          List.of(),
          Optional.empty());

  private static HostPort at(int port) {
    return new HostPort("h", port);
  }

  @Test
  void a_node_may_list_the_others_or_all_with_itself() {
    assertThat(PLACE.peersText()).isEqualTo("n1=h:1,n3=h:3");
    assertThat(PLACE.allText()).isEqualTo("n1=h:1,n2=h:2,n3=h:3");
    assertThat(PLACE.all()).containsEntry("n2", PLACE.listen());
  }

  @Test
  void placeholders_are_substituted() {
    assertThat(PLACE.fill("${name} ${number} ${data}")).isEqualTo("n2 2 /data");
    assertThat(PLACE.fill("${host} ${port} ${address}")).isEqualTo("h 2 h:2");
    assertThat(PLACE.fill("${n1.port} ${peer.port} ${n3.peer.address}")).isEqualTo("1 12 h:13");
    assertThat(PLACE.fill("${addresses} ${peer.addresses}"))
        .isEqualTo("h:1,h:2,h:3 h:11,h:12,h:13");
    assertThat(PLACE.fill("$HOME {name} $1 \\")).isEqualTo("$HOME {name} $1 \\");
  }

  @ParameterizedTest
  @ValueSource(strings = {"${nam}", "${}", "${n4.port}", "${peer}", "${n1.peer.port.x}", "${n1}"})
  void an_unknown_placeholder_is_rejected_with_the_known_ones(String open) {
    assertThatThrownBy(() -> PLACE.fill("port=" + open))
        .isInstanceOf(SetupFailure.class)
        .hasMessageStartingWith("unknown placeholder " + open + " for n2")
        .hasMessageContaining("the nodes are [n1, n2, n3], and the ports are [peer]");
  }

  @Test
  void each_port_has_lists_of_its_own() {
    assertThat(PLACE.peersText("peer")).isEqualTo("n1=h:11,n3=h:13");
    assertThat(PLACE.allText("peer")).isEqualTo("n1=h:11,n2=h:12,n3=h:13");
    assertThatThrownBy(() -> PLACE.all("admin")).hasMessageContaining("no port named admin");
  }
}
