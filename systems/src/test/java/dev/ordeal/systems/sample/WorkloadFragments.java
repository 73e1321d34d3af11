package dev.ordeal.systems.sample;

import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.client.Client;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.Registers;
import dev.ordeal.workloads.jdbc.Database;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Holds the code fragments of the manual's page on workloads, as {@link Fragments} does for the
 * other pages.
 */
final class WorkloadFragments {

  interface Lock {
    OptionalLong tryLock(String owner);

    boolean unlock(String owner);
  }

  interface Resource {
    long token();

    long value();

    boolean write(long token, long value);
  }

  Client fencedLock(Lock lock, Resource resource) {
    return Client.on(
            "acquire",
            op -> {
              OptionalLong token = lock.tryLock("p" + op.process());
              return token.isPresent()
                  ? op.ok(Map.of("token", token.getAsLong()))
                  : op.fail("held");
            })
        .on(
            "write",
            op -> {
              Map<?, ?> input = (Map<?, ?>) op.value();
              boolean taken = resource.write((Long) input.get("token"), (Long) input.get("value"));
              return taken ? op.ok() : op.fail("stale token");
            })
        .on("read", op -> op.ok(Map.of("token", resource.token(), "value", resource.value())))
        .on("release", op -> lock.unlock("p" + op.process()) ? op.ok() : op.fail("not mine"));
  }

  void transactions(Client.Connector connector) {
    Appends.of(connector).strictlySerializable();
    Appends.of(connector).pace(100).keys(12, 0).strictlySerializable();
    Registers.of(connector).pace(500).keys(3, 10).strictlySerializable();
    Bank.of(connector).pace(200).doubts().strictlySerializable();
  }

  void levels(Database database, Client.Connector connector) {
    Appends.of(database).promising(Isolation.SNAPSHOT);
    Registers.of(connector).promising(Isolation.named("PostgreSQL repeatable read").orElseThrow());
    Bank.of(connector).promising(Isolation.SERIALIZABLE);
  }
}
