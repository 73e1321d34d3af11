package shop;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;

/** The shop and its dependencies. */
final class ShopServices {
  /** Each stack gets its own payment provider. */
  static final Service PAY = Service.stub("pay", PaymentStub::new, PaymentStub::address).http();

  static Stack stack(Bug bug) {
    return Stack.of(
        Service.java("app", JavaCommand.of(Shop.class))
            .replicas(2)
            .dependsOn(Service.postgres("db"), Service.redis("redis"), PAY)
            .arguments("--server.address=${host}", "--server.port=${port}", "--shop.bug=" + bug)
            .environment("SPRING_DATASOURCE_URL", "jdbc:postgresql://${db.address}/postgres")
            .environment("SHOP_REDIS", "redis://${redis.address}")
            .environment("SHOP_PAYMENTS", "http://${pay.address}")
            .readyAt("/health")
            .startTimeout(ofSeconds(90)));
  }

  private ShopServices() {}
}
