package dev.ordeal.checkers.internal.builtin;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.actions.ActionCheckers;
import dev.ordeal.checkers.detectors.DetectorCheckers;
import dev.ordeal.checkers.elections.ElectionCheckers;
import dev.ordeal.checkers.internal.registry.CheckerRegistry;
import dev.ordeal.checkers.lock.LockCheckers;
import dev.ordeal.checkers.logs.LogCheckers;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.checkers.routes.RouteCheckers;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.checkers.sessions.SequentialConsistency;
import dev.ordeal.checkers.sessions.SessionGuarantees;
import dev.ordeal.checkers.store.StoreCheckers;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.checkers.transactions.TransactionCheckers;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The names of the built-in checkers. */
public final class BuiltInCheckers implements CheckerRegistry {
  @Override
  public Map<String, Supplier<Checker>> all() {
    var checkers = new HashMap<String, Supplier<Checker>>();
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
    checkers.put("offset-log", LogCheckers::offsetLog);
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
        .forEach(name ->
            checkers.put(
                "linearizable-" + name, () -> ModelCheckers.of(Models.named(name).orElseThrow())));
    checkers.put("session-guarantees-register", SessionGuarantees::ofRegister);
    checkers.put("session-guarantees-keys", SessionGuarantees::ofKeys);
    checkers.put("sequential-register", SequentialConsistency::ofRegister);
    checkers.put("sequential-keys", SequentialConsistency::ofKeys);
    return checkers;
  }

  @Override
  public Optional<Checker> parameterized(String name) {
    return ServiceCheckers.named(name)
        .or(() -> LogCheckers.named(name))
        .or(() -> ElectionCheckers.named(name))
        .or(() -> DetectorCheckers.named(name))
        .or(() -> RouteCheckers.named(name))
        .or(() -> IsolationCheckers.named(name));
  }
}
