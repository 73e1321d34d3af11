package dev.ordeal.harness.internal.containers.nodes;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.services.ServiceSpec;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;
import org.testcontainers.containers.wait.strategy.WaitStrategy;

class SuppliedSourceTest {
  /** A container whose image need not be pulled. */
  private static final class Application extends GenericContainer<Application> {
    Application() {
      super("application");
    }

    @Override
    public String getDockerImageName() {
      return "application";
    }
  }

  private static Duration startTimeout(
      WaitStrategy strategy, int seconds, UnaryOperator<ServiceSpec> options) {
    var source =
        new SuppliedSource(
            () -> new Application().waitingFor(strategy).withStartupTimeout(ofSeconds(seconds)));
    var service = options.apply(ContainerRunner.service(1, "application", source));
    return source.resolve(service).nodes().startTimeout();
  }

  @Test
  void a_longer_startup_timeout_of_the_container_replaces_the_default() {
    assertThat(startTimeout(Wait.forListeningPort(), 180, spec -> spec)).hasSeconds(180);
    assertThat(startTimeout(new WaitAllStrategy(), 180, spec -> spec)).hasSeconds(180);
    assertThat(startTimeout(Wait.forListeningPort(), 5, spec -> spec)).hasSeconds(60);
  }

  @Test
  void the_start_timeout_of_the_service_takes_precedence() {
    UnaryOperator<ServiceSpec> declared =
        spec -> spec.with(spec.nodes().withStartTimeout(ofSeconds(20)));

    assertThat(startTimeout(Wait.forListeningPort(), 180, declared)).hasSeconds(20);
  }
}
