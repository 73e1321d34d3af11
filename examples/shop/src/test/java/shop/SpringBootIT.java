package shop;

import static java.time.Duration.ofSeconds;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.FaultLink;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;

/** Runs the shop in the test's JVM, with faults on the link to its database. */
@RequiresContainers
@ExtendWith(OrdealExtension.class)
@SpringBootTest(webEnvironment = RANDOM_PORT, properties = "server.address=127.0.0.1")
@DirtiesContext
class SpringBootIT {
  static final PostgreSQLContainer POSTGRES = Containers.postgres();
  static final GenericContainer<?> REDIS = Containers.redis();
  static final FaultLink TO_DB = FaultLink.between("app", Service.container("db", POSTGRES));
  static PaymentStub stub;

  @DynamicPropertySource
  static void connect(DynamicPropertyRegistry properties) throws IOException {
    POSTGRES.start();
    properties.add(
        "spring.datasource.url", () -> "jdbc:postgresql://" + TO_DB.address() + "/postgres");

    REDIS.start();
    stub = new PaymentStub();
    properties.add(
        "shop.redis", () -> "redis://" + REDIS.getHost() + ":" + REDIS.getFirstMappedPort());
    properties.add("shop.payments", () -> "http://" + stub.address());
  }

  @Test
  void the_shop_survives_faults_of_its_database(Trial trial, @LocalServerPort int port) {
    var app = Service.running("app", () -> "127.0.0.1:" + port).dependsOn(TO_DB);
    var stack = Stack.of(app.readyAt("/health"), Service.container("redis", REDIS));
    var orders = ShopInvariants.orders(node -> stub);
    trial.on(stack).workload(orders).allExperiments().time(ofSeconds(60)).run().assertValid();
  }

  @AfterAll
  static void stop() {
    TO_DB.close();
    POSTGRES.stop();
    REDIS.stop();
    if (stub != null) {
      stub.close();
    }
  }
}
