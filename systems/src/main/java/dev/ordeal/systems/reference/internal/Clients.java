package dev.ordeal.systems.reference.internal;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.client.Wording;
import dev.ordeal.systems.commit.Commits;
import dev.ordeal.systems.lock.Locks;
import dev.ordeal.systems.reference.internal.CheckedFormat.Form;
import dev.ordeal.systems.ring.Rings;
import dev.ordeal.workloads.TransactionClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Defines the operations that the client of each reference system accepts. */
public final class Clients {
  /** Longer than the usual pause, so that a paused node can still respond after it resumes. */
  public static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Input NULL = Objects::isNull;
  private static final Input ANY = input -> true;
  private static final Input VALUE = Objects::nonNull;
  private static final Input INTEGER = Long.class::isInstance;
  private static final Input STRING = String.class::isInstance;
  private static final Input KEY = either(INTEGER, STRING);
  private static final String KEYS = " with an integer or string key";

  private interface Input extends Predicate<@Nullable Object> {}

  private Clients() {}

  /**
   * Returns the connector for the named system.
   *
   * @throws IllegalArgumentException if the system is not a lock, a ring or two-phase commit
   */
  public static Client.Connector of(String system) {
    var formats = new LinkedHashMap<String, Wording>();
    new Locks().names().forEach(name -> formats.put(name, lock(name)));
    new Rings().names().forEach(name -> formats.put(name, ring(name)));
    new Commits().names().forEach(name -> formats.put(name, commit(name)));
    Wording format = formats.get(system);
    if (format == null) {
      throw new IllegalArgumentException(
          "unknown reference system %s; use one of %s"
              .formatted(system, String.join(", ", formats.keySet())));
    }
    return RpcClient.connector(TIMEOUT, format);
  }

  private static Wording lock(String system) {
    var write = fields(Map.of("token", INTEGER, "value", ANY));
    var release = either(NULL, fields(Map.of("token", INTEGER)));
    var forms =
        List.of(
            new Form("acquire", "null", NULL),
            new Form("release", "null or a map {token: integer}", release),
            new Form("read", "null", NULL),
            new Form("write", "a map {token: integer, value: any}", write));
    return new CheckedFormat(system, forms, new Wording() {});
  }

  private static Wording ring(String system) {
    var forms = new ArrayList<Form>();
    String nonNull = KEYS + " and no null";
    forms.add(new Form("read", "a list [key, null]" + KEYS, tuple(KEY, NULL)));
    forms.add(new Form("write", "a list [key, value]" + nonNull, tuple(KEY, VALUE)));
    if (system.equals("ring-atomic")) {
      forms.add(
          new Form("cas", "a list [key, [from, to]]" + nonNull, tuple(KEY, tuple(VALUE, VALUE))));
    }
    var sample = either(NULL, fields(Map.of("sample", INTEGER)));
    forms.add(new Form("placement", "null or a map {sample: integer}", sample));
    forms.add(new Form("holds", "null", NULL));
    return new CheckedFormat(system, forms, new RingFormat());
  }

  private static Wording commit(String system) {
    var step =
        either(
            either(tuple("r"::equals, KEY, NULL), tuple("add"::equals, KEY, INTEGER)),
            tuple(either("w"::equals, "append"::equals), KEY, ANY));
    String steps =
        "a list of [r, key, null], [w, key, value], [append, key, value] or [add, key, integer]";
    var read = either(tuple(KEY, NULL), listOf(KEY));
    var transfer = fields(Map.of("from", KEY, "to", KEY, "amount", INTEGER));
    Input balances =
        input -> input instanceof Map<?, ?> map && map.values().stream().allMatch(INTEGER);
    var forms =
        List.of(
            new Form("txn", steps + KEYS, listOf(step)),
            new Form("read", "a list [key, null]" + KEYS + ", or a list of keys", read),
            new Form("write", "a list [key, value]" + KEYS, tuple(KEY, ANY)),
            new Form("open", "a map from accounts to integers", balances),
            new Form("transfer", "a map {from: key, to: key, amount: integer}", transfer),
            new Form("doubts", "null", NULL));
    return new CheckedFormat(system, forms, TransactionClient.wording());
  }

  private static Input either(Input one, Input other) {
    return input -> one.test(input) || other.test(input);
  }

  private static Input listOf(Input item) {
    return input -> input instanceof List<?> list && list.stream().allMatch(item);
  }

  private static Input tuple(Input... items) {
    return input -> {
      if (!(input instanceof List<?> list) || list.size() != items.length) {
        return false;
      }
      for (int i = 0; i < items.length; i++) {
        if (!items[i].test(list.get(i))) {
          return false;
        }
      }
      return true;
    };
  }

  private static Input fields(Map<String, Input> fields) {
    return input ->
        input instanceof Map<?, ?> map
            && map.keySet().equals(fields.keySet())
            && fields.entrySet().stream()
                .allMatch(field -> field.getValue().test(map.get(field.getKey())));
  }
}
