package dev.ordeal.workloads.conformance;

import static dev.ordeal.workloads.Effect.atLeastOnce;
import static dev.ordeal.workloads.Effect.atMostOnce;
import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.FailureCause;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.conformance.InMemoryHttp.Reply;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The reference service for {@link Actions}: a shop that charges at once, and ships, publishes,
 * mails, refunds and invalidates its cache in the background. It records a violation at the moment
 * at which it misbehaves, and never looks at what observers saw.
 */
final class OrderService {
  enum OrderBug {
    NEVER_SHIPS("lost-effect", "partial-effect"),
    CHARGES_AND_CRASHES("partial-effect"),
    DROPS_EVENT("lost-effect", "partial-effect"),
    CHARGES_TWICE("repeated-effect"),
    MAILS_TWICE("repeated-effect"),
    SHIPS_AGAIN_AFTER_HEAL("repeated-effect"),
    NEVER_REFUNDS("aborted-effect", "partial-effect"),
    REFUNDS_TWICE("excess-compensation"),
    REFUNDS_WITHOUT_CHARGE("excess-compensation"),
    OVERSELLS_FOR_A_WHILE("invariant-violation"),
    LOSES_INVALIDATION("invariant-not-restored"),
    ALL_POOLS_FAIL("no-progress"),
    ONE_POOL_FAILS("no-progress");

    final String[] anomalies;

    OrderBug(String... anomalies) {
      this.anomalies = anomalies;
    }
  }

  private final Testbed testbed;
  private final List<Long> charges = new ArrayList<>();
  private final List<Long> refunds = new ArrayList<>();
  private final List<String> shipments = new ArrayList<>(List.of("7", "7", "legacy"));
  private final List<Double> events = new ArrayList<>();
  private final List<Long> mails = new ArrayList<>();
  private final List<Long> vouchers = new ArrayList<>();
  private final Set<Long> stale = new LinkedHashSet<>();
  private final Set<Long> rejected = new HashSet<>();
  private final Set<String> exhausted = new HashSet<>();
  private final boolean observersFail;
  private long oversoldUntil;

  private OrderService(Testbed testbed) {
    this.testbed = testbed;
    this.observersFail = testbed.chance(0.5);
    testbed.onKill(this::killed);
    testbed.onHeal(this::healed);
  }

  static List<Entry> entries() {
    return Stream.of(
            Entry.of("Actions.workload http", testbed -> new OrderService(testbed).overHttp()),
            Entry.of(
                "Actions.workload clients", testbed -> new OrderService(testbed).withClients()))
        .map(entry -> entry.allowing(Quirk.LATE_EFFECTS, Quirk.REDELIVERY))
        .map(OrderService::withBugs)
        .toList();
  }

  private static Entry withBugs(Entry entry) {
    Entry all = entry.bug(NodeBug.REPLICA_HANGS, "no-progress");
    for (OrderBug bug : OrderBug.values()) {
      all = all.bug(bug, bug.anomalies);
    }
    return all;
  }

  /** The observers have latencies here, so they read at different instants. */
  private Workload overHttp() {
    var http =
        InMemoryHttp.of(
            testbed,
            (node, request) -> {
              long id = Long.parseLong(request.uri().getPath().substring("/orders/".length()));
              return new Reply(order(node, id) ? 201 : 500, "");
            });
    Workload plain =
        checked(Actions.of("order", http, (to, id) -> to.post("/orders/" + id).idempotencyKey()))
            .workload();
    return new Workload(
        plain.name(),
        testbed.inVirtualTime(plain.connector()),
        plain.generator(),
        plain.finalGenerator(),
        plain.checkerName(),
        plain.checker());
  }

  /** Two kinds of action, whose clients are asynchronous. */
  private Workload withClients() {
    var gifts =
        Actions.of("gift", connector((node, id) -> vouchers.add(id)))
            .eventually(exactlyOnce("vouchers", observer(() -> vouchers)));
    return checked(Actions.of("order", connector(this::order))).and(gifts).workload();
  }

  private Client.Connector connector(BiPredicate<String, Long> handler) {
    return testbed.inVirtualTime(
        Testbed.OUTCOMES.connector(node ->
            op ->
                testbed.call(node.name(), () -> handler.test(node.name(), (Long) op.value()))
                    ? op.ok()
                    : op.info(FailureCause.ERROR, "internal error")));
  }

  private Actions checked(Actions orders) {
    // A duplicate is guaranteed to be found only within the quiet period.
    return (testbed.has(OrderBug.SHIPS_AGAIN_AFTER_HEAL)
            ? orders.quietPeriod(ofSeconds(7))
            : orders)
        .rate(60)
        .always(
            "stock", observer(() -> testbed.now() < oversoldUntil ? List.of("sku-1") : List.of()))
        .eventually("cache", observer(() -> stale))
        .eventually(
            exactlyOnce("charges", observer(() -> charges))
                .compensatedBy("refunds", observer(() -> refunds)),
            exactlyOnce("shipments", observer(() -> shipments)),
            atLeastOnce("events", observer(() -> events)),
            atMostOnce("mails", observer(() -> mails)));
  }

  private Observer observer(Supplier<Collection<?>> state) {
    return node -> {
      if (observersFail && (!isRunning() || testbed.chance(0.05))) {
        throw new ConnectException("Connection refused");
      }
      return state.get();
    };
  }

  /** Returns false for an internal error, and throws if the order is rejected. */
  private boolean order(String node, long id) {
    if (exhausted.contains(node)) {
      return false;
    }
    if (rejected.contains(id)) {
      throw new Rejected("sold out");
    }
    charges.add(id);
    if (testbed.chance(0.2)) {
      rejected.add(id);
      reject(id);
    }
    if (misbehaves(OrderBug.CHARGES_AND_CRASHES)) {
      return false;
    }
    if (misbehaves(OrderBug.CHARGES_TWICE)) {
      charges.add(id);
    } else if (testbed.chance(0.05)) {
      charges.add(id);
      later(() -> refunds.add(id));
    }
    fulfil(id);
    // An internal error after the commit is correct behaviour.
    return !testbed.chance(0.05);
  }

  private void reject(long id) {
    if (misbehaves(OrderBug.REFUNDS_WITHOUT_CHARGE)) {
      charges.remove(id);
      refunds.add(id);
    } else if (misbehaves(OrderBug.REFUNDS_TWICE)) {
      refunds.addAll(List.of(id, id));
    } else if (!misbehaves(OrderBug.NEVER_REFUNDS)) {
      later(() -> refunds.add(id));
    }
    throw new Rejected("sold out");
  }

  private void fulfil(long id) {
    if (!misbehaves(OrderBug.NEVER_SHIPS)) {
      later(() -> shipments.add(String.valueOf(id)));
    }
    if (!misbehaves(OrderBug.DROPS_EVENT)) {
      later(() -> events.add((double) id));
      if (testbed.has(Quirk.REDELIVERY) && testbed.chance(0.2)) {
        later(() -> events.add((double) id));
      }
    }
    if (misbehaves(OrderBug.MAILS_TWICE)) {
      mails.addAll(List.of(id, id));
    } else if (testbed.chance(0.8)) {
      later(() -> mails.add(id));
    }
    stale.add(id);
    if (!misbehaves(OrderBug.LOSES_INVALIDATION)) {
      later(() -> stale.remove(id));
    }
    if (testbed.now() < Testbed.TIME.toNanos() / 5 && misbehaves(OrderBug.OVERSELLS_FOR_A_WHILE)) {
      oversoldUntil = testbed.now() + ofMillis(900).toNanos();
    }
  }

  private boolean misbehaves(OrderBug bug) {
    boolean does = testbed.has(bug) && !testbed.isHealed() && testbed.chance(0.1);
    if (does) {
      testbed.violated();
    }
    return does;
  }

  private void killed(List<String> victims) {
    if (testbed.has(OrderBug.ALL_POOLS_FAIL)) {
      exhausted.addAll(testbed.nodes());
      testbed.violated();
    } else if (testbed.has(OrderBug.ONE_POOL_FAILS)) {
      exhausted.add(victims.get(0));
      testbed.violated();
    }
  }

  /** The duplicate arrives when everything may already look complete. */
  private void healed() {
    if (testbed.has(OrderBug.SHIPS_AGAIN_AFTER_HEAL)) {
      testbed.after(
          ofSeconds(6).toNanos(),
          () -> {
            String last = shipments.get(Math.min(3, shipments.size() - 1));
            if (!last.equals("legacy")) {
              shipments.add(last);
              testbed.violated();
            }
          });
    }
  }

  private boolean isRunning() {
    return testbed.nodes().stream().anyMatch(testbed::isUp);
  }

  /** Runs background work after a delay, once any node is running. */
  private void later(Runnable work) {
    testbed.after(
        1 + testbed.upTo(testbed.has(Quirk.LATE_EFFECTS) ? ofSeconds(2) : ofMillis(200)),
        () -> {
          if (isRunning()) {
            work.run();
          } else {
            later(work);
          }
        });
  }
}
