package dev.ordeal.runner.applications;

import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.history.Op;
import dev.ordeal.runner.applications.Blueprint.Background;
import dev.ordeal.runner.applications.Blueprint.Damage;
import dev.ordeal.runner.applications.Blueprint.Ids;
import dev.ordeal.runner.applications.Blueprint.SeedData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The data of one stack of a generated application. It knows its damage. Thread-safe. */
final class OrderApp {
  /** One row of the list. */
  record Row(@Nullable Object id, @Nullable String title, String text, String status) {
    Map<String, @Nullable Object> json() {
      var fields = new LinkedHashMap<String, @Nullable Object>();
      fields.put("id", id);
      fields.put("title", title);
      fields.put("text", text);
      fields.put("status", status);
      return fields;
    }
  }

  private final Blueprint plan;
  private final SplittableRandom random;
  private final Consumer<Object> charges;
  private final List<Row> rows = new ArrayList<>();
  private final List<Row> seeded = new ArrayList<>();
  private final List<Row> acknowledged = new ArrayList<>();
  private final List<Row> deleted = new ArrayList<>();

  /** The rows that the damage has added or removed, and that belong to no action. */
  private final List<Row> foreignDamage = new ArrayList<>();

  private int starts;
  private long sequence;
  private boolean isDamaged;

  OrderApp(Blueprint plan, SplittableRandom random, Consumer<Object> charges) {
    this.plan = plan;
    this.random = random;
    this.charges = charges;
  }

  /** Runs at each start of the node. A crash cancels the timers. */
  synchronized void start(SimulatedHost host) {
    if (plan.seedData() == SeedData.EACH_START
        || (plan.seedData() == SeedData.INITIAL && starts == 0)) {
      seed();
    } else if (plan.seedData() == SeedData.LATE && seeded.isEmpty()) {
      host.after(Duration.ofSeconds(2 + plan.seed() % 9), this::seed);
    }
    if (plan.background() != Background.NONE) {
      repeatJob(host);
    }
    if (starts++ > 0 && !isDamaged) {
      damage();
    }
  }

  private void repeatJob(SimulatedHost host) {
    host.after(
        Duration.ofSeconds(1 + plan.seed() % 11),
        () -> {
          add(plan.background() == Background.FIXED_TEXT ? named("heartbeat") : generated());
          repeatJob(host);
        });
  }

  private synchronized void seed() {
    for (String name : List.of("welcome", "imprint")) {
      seeded.add(add(plan.seed() % 2 == 0 ? named(name) : generated()));
    }
  }

  private Row named(String name) {
    return new Row(plan.ids() == Ids.CHOSEN ? name : newId(), name, "", "DONE");
  }

  private Row generated() {
    Object id = newId();
    return new Row(id, id.toString(), "", "DONE");
  }

  private Object newId() {
    return switch (plan.form()) {
      case SEQUENCE -> ++sequence;
      case UUID -> new UUID(random.nextLong(), random.nextLong()).toString();
      case PREFIXED ->
          "ord-" + random.nextInt(10) + Long.toHexString(random.nextLong() >>> 24) + "x";
      case LETTERS ->
          random.ints(12, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
    };
  }

  private synchronized Row add(Row row) {
    rows.add(row);
    return row;
  }

  private void damage() {
    var victims =
        switch (plan.damage()) {
          case RESURRECTED -> deleted;
          case VANISHED_SEED -> seeded;
          default -> acknowledged;
        };
    if (plan.damage() == Damage.NONE || victims.isEmpty()) {
      return;
    }
    isDamaged = true;
    Row victim = victims.get(victims.size() - 1);
    switch (plan.damage()) {
      case LOST -> rows.remove(victim);
      case DUPLICATED -> add(copy(victim, plan.ids() == Ids.CHOSEN ? victim.id : newId()));
      case RETRIED -> foreignDamage.add(add(copy(victim, victim.id + "-retry")));
      case CORRUPTED ->
          rows.set(rows.indexOf(victim), new Row(victim.id, victim.title, "corrupt", "DONE"));
      case GARBAGE, EMPTY_ROWS -> {
        for (int i = List.of(1, 2, 3, 40).get(random.nextInt(4)); i > 0; i--) {
          Row empty = new Row(plan.ids() == Ids.CHOSEN ? null : newId(), null, "", "DONE");
          foreignDamage.add(add(plan.damage() == Damage.GARBAGE ? generated() : empty));
        }
      }
      case RESURRECTED -> add(victim);
      case VANISHED_SEED -> {
        rows.remove(victim);
        foreignDamage.add(victim);
      }
      case NONE, STUCK, STALLED -> {}
    }
  }

  private static Row copy(Row row, @Nullable Object id) {
    return new Row(id, row.title, row.text, row.status);
  }

  /** Some requests end in an error, before or after they take effect. */
  synchronized Op order(Op op) {
    int outcome = random.nextInt(12);
    if (outcome == 0) {
      return op.info("500");
    }
    boolean isStuck = isDamaged && plan.damage() == Damage.STUCK;
    Object id = plan.ids() == Ids.CHOSEN ? op.value() : newId();
    var row =
        new Row(id, "order " + op.value(), "text " + op.value(), isStuck ? "PENDING" : "DONE");
    if (!(isDamaged && plan.damage() == Damage.STALLED)) {
      add(row);
    }
    charges.accept(op.value());
    if (outcome == 1) {
      return op.info("500");
    }
    acknowledged.add(row);
    return op.ok(id);
  }

  /** Rejects the delete of a damaged order, which would remove the damage. */
  synchronized Op delete(Op op) {
    Row row =
        acknowledged.stream().filter(one -> op.value().equals(one.id)).findAny().orElseThrow();
    if (!rows.contains(row) || rows.stream().filter(one -> row.text.equals(one.text)).count() > 1) {
      return op.fail("409");
    }
    rows.remove(row);
    acknowledged.remove(row);
    deleted.add(row);
    return op.ok(op.value());
  }

  synchronized List<Row> rows() {
    return List.copyOf(rows);
  }

  synchronized boolean isDamaged() {
    return isDamaged;
  }

  synchronized List<Row> foreignDamage() {
    return List.copyOf(foreignDamage);
  }
}
