package dev.ordeal.checkers;

import dev.ordeal.checkers.actions.ActionCheckers;
import dev.ordeal.checkers.detectors.DetectorCheckers;
import dev.ordeal.checkers.elections.ElectionCheckers;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.lock.LockCheckers;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.checkers.routes.RouteCheckers;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.checkers.sessions.SequentialConsistency;
import dev.ordeal.checkers.sessions.SessionGuarantees;
import dev.ordeal.checkers.store.StoreCheckers;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.checkers.transactions.TransactionCheckers;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The registry of named checkers: the built-in ones and those of {@link CheckerProvider}s. */
public final class Checkers {

  private Checkers() {}

  /**
   * Returns the checker with the given name, or empty if there is none. A stored run refers to its
   * checker by name. Names that contain parameters are resolved by {@link ServiceCheckers#named},
   * {@link ElectionCheckers#named}, {@link DetectorCheckers#named}, {@link RouteCheckers#named} and
   * {@link IsolationCheckers#named}.
   *
   * @throws IllegalStateException if two checkers have the same name
   */
  public static Optional<Checker> named(String name) {
    return Optional.ofNullable(all().get(name))
        .<Checker>map(Supplier::get)
        .or(() -> ServiceCheckers.named(name))
        .or(() -> ElectionCheckers.named(name))
        .or(() -> DetectorCheckers.named(name))
        .or(() -> RouteCheckers.named(name))
        .or(() -> IsolationCheckers.named(name));
  }

  /** Returns the names of all registered checkers in alphabetical order. */
  public static Set<String> names() {
    return Collections.unmodifiableSet(all().keySet());
  }

  private static Map<String, Supplier<Checker>> all() {
    var checkers = new TreeMap<String, Supplier<Checker>>();
    checkers.put("lock-exclusive", LockCheckers::exclusive);
    checkers.put("lock-exclusive-leased", LockCheckers::exclusiveLeased);
    checkers.put("lock-fenced", LockCheckers::fenced);
    checkers.put("store-linearizable", StoreCheckers::linearizable);
    checkers.put("store-durable", StoreCheckers::durable);
    checkers.put("ring-linearizable", StoreCheckers::linearizableRing);
    checkers.put("ring-durable", StoreCheckers::durableRing);
    checkers.put("counter-exact", ServiceCheckers::exactCounter);
    checkers.put("counter-bounds", ServiceCheckers::boundedCounter);
    checkers.put("counter-durable", ServiceCheckers::durableCounter);
    checkers.put("set-durable", ServiceCheckers::durableSet);
    checkers.put("set-linearizable", ServiceCheckers::linearizableSet);
    checkers.put("log-durable", ServiceCheckers::durableLog);
    checkers.put("log-linearizable", ServiceCheckers::linearizableLog);
    checkers.put("idempotent", ServiceCheckers::idempotent);
    checkers.put("actions", ActionCheckers::actions);
    checkers.put("decisions", ServiceCheckers::decisions);
    checkers.put("jobs-once", ServiceCheckers::jobsOnce);
    checkers.put("jobs-durable", ServiceCheckers::durableJobs);
    checkers.put("bank", TransactionCheckers::bank);
    checkers.put("bank-totals", TransactionCheckers::bankTotals);
    checkers.put("multi-register", TransactionCheckers::registers);
    checkers.put("list-append", TransactionCheckers::appends);
    Models.names()
        .forEach(
            name ->
                checkers.put(
                    "linearizable-" + name,
                    () -> Linearizable.of(Models.named(name).orElseThrow())));
    checkers.put("session-guarantees-register", SessionGuarantees::ofRegister);
    checkers.put("session-guarantees-keys", SessionGuarantees::ofKeys);
    checkers.put("sequential-register", SequentialConsistency::ofRegister);
    checkers.put("sequential-keys", SequentialConsistency::ofKeys);
    for (CheckerProvider provider : ServiceLoader.load(CheckerProvider.class)) {
      if (checkers.put(provider.name(), provider::checker) != null) {
        throw new IllegalStateException(
            "two checkers are named "
                + provider.name()
                + ": rename the one provided by "
                + provider.getClass().getName());
      }
    }
    return checkers;
  }
}
