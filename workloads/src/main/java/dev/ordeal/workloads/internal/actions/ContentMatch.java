package dev.ordeal.workloads.internal.actions;

import dev.ordeal.harness.internal.json.PlainJson;
import dev.ordeal.results.internal.secrets.Secrets;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares stored content with what was sent, for one observer in one run. Thread-safe. */
final class ContentMatch {
  /** The values that Go and Protocol Buffers leave out of JSON. */
  private static final Set<String> OMITTED = Set.of("", "0", "0.0", "false", "[]", "{}");

  /** Those of them that no serializer writes as null. */
  private static final Set<String> NEVER_NULL = Set.of("0", "0.0", "false");

  /** The pairs of a field and such a value that the server has returned, and so does not omit. */
  private final Set<List<String>> returned = ConcurrentHashMap.newKeySet();

  /** Compares a row, in which a null may stand for an omitted field if its source can omit any. */
  boolean matches(@Nullable Object wanted, @Nullable Object stored, boolean mayOmit) {
    return matches("", wanted, stored, mayOmit);
  }

  private static @Nullable Object shown(@Nullable Object value) {
    Object plain = ObserverResults.plainItem(value);
    String json = PlainJson.write(plain);
    return Secrets.redact(json).equals(json) ? plain : Secrets.redact(json);
  }

  /**
   * Returns the fields of one side that do not match. Those that the server added may change with
   * every read.
   */
  @Nullable Object differing(
      @Nullable Object side, @Nullable Object wanted, @Nullable Object stored) {
    return differing("", side, wanted, stored);
  }

  private @Nullable Object differing(
      String path, @Nullable Object side, @Nullable Object wanted, @Nullable Object stored) {
    if (wanted instanceof Map<?, ?> fields
        && JsonFields.parsed(stored) instanceof Map<?, ?> all
        && JsonFields.parsed(side) instanceof Map<?, ?> own) {
      var some = new TreeMap<String, @Nullable Object>();
      fields.forEach(
          (name, value) -> {
            if (!matches(path + "/" + name, value, all.get(name), !all.containsKey(name))) {
              some.put(
                  String.valueOf(name),
                  differing(path + "/" + name, own.get(name), value, all.get(name)));
            }
          });
      return shown(some);
    }
    return shown(side);
  }

  private boolean matches(
      String path, @Nullable Object wanted, @Nullable Object stored, boolean mayOmit) {
    if (wanted == null) {
      return stored == null;
    }
    boolean isEqual = stored != null && isEqual(path, wanted, stored, mayOmit);
    String text = wanted.toString();
    if (!OMITTED.contains(text)) {
      return isEqual;
    } else if (isEqual) {
      returned.add(List.of(path, text));
    }
    return isEqual
        || (stored == null
            && (mayOmit || !NEVER_NULL.contains(text))
            && !returned.contains(List.of(path, text)));
  }

  private boolean isEqual(String path, Object wanted, Object stored, boolean mayOmit) {
    if (wanted instanceof Map<?, ?> fields) {
      return JsonFields.parsed(stored) instanceof Map<?, ?> all
          && fields.entrySet().stream()
              .allMatch(
                  one ->
                      matches(
                          path + "/" + one.getKey(),
                          one.getValue(),
                          all.get(one.getKey()),
                          !all.containsKey(one.getKey())));
    } else if (wanted instanceof List<?> items) {
      List<?> all =
          JsonFields.parsed(stored) instanceof List<?> list
              ? list
              : Collections.singletonList(stored);
      return all.size() == items.size()
          && IntStream.range(0, all.size())
              .allMatch(i -> matches(path + "/" + i, items.get(i), all.get(i), mayOmit));
    }
    return wanted.toString().equals(stored.toString())
        || (wanted instanceof Number && isSameNumber(wanted, stored));
  }

  private static boolean isSameNumber(Object wanted, Object stored) {
    try {
      return new BigDecimal(wanted.toString()).compareTo(new BigDecimal(stored.toString())) == 0;
    } catch (NumberFormatException other) {
      return false;
    }
  }
}
