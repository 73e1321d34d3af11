package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.PortsConformance;
import dev.ordeal.harness.cluster.testnode.TwoPortsMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ProcessPortsTest extends PortsConformance {

  @Override
  protected ProcessBackend backend() {
    return ProcessBackend.of(2, JavaCommand.of(TwoPortsMain.class).arguments(this::arguments))
        .ports("peer");
  }

  @Test
  void ports_have_names_that_differ() {
    assertThatThrownBy(() -> backend().ports("admin", "admin"))
        .hasMessageContaining("a port name must be unique")
        .hasMessageContaining("but was 'admin'");
  }
}
