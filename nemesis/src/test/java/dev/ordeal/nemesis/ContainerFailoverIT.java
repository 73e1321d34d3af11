package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.RequiresContainers;
import org.junit.jupiter.api.Tag;

/** Tests the failover of a host name that a container uses. */
@RequiresContainers
@Tag("ci")
class ContainerFailoverIT extends FailoverTest {
  @Override
  Service app() {
    return Service.container("app", JavaImage.holding(CallingNode.class))
        .port(7000)
        .arguments(CallingNode.class.getName());
  }
}
