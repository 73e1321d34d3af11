package dev.ordeal.systems.transaction;

import dev.ordeal.systems.port.Bodies;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A mutable map from keys to values that can be converted to and from a storage record. */
public final class Values {
  private final Map<Object, @Nullable Object> values = new LinkedHashMap<>();

  /** Creates an empty map. */
  public Values() {}

  /** Creates a copy of the given map. */
  public Values(Map<Object, @Nullable Object> values) {
    this.values.putAll(values);
  }

  /** Returns the value of a key, or null if it has none. */
  public @Nullable Object get(Object key) {
    return values.get(key);
  }

  /** Returns an unmodifiable view of the keys, including those whose value is null. */
  public Set<Object> keys() {
    return Collections.unmodifiableSet(values.keySet());
  }

  /** Returns whether there are no keys. */
  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Sets the value of a key. */
  public void put(Object key, @Nullable Object value) {
    values.put(key, value);
  }

  /** Copies all entries from another instance into this one. */
  public void putAll(Values others) {
    values.putAll(others.values);
  }

  /** Returns the entries whose keys match the predicate, as a storage record. */
  public Map<String, @Nullable Object> record(Predicate<Object> chosen) {
    var pairs =
        values.entrySet().stream()
            .filter(entry -> chosen.test(entry.getKey()))
            .map(entry -> pair(entry.getKey(), entry.getValue()))
            .toList();
    return Bodies.of("values", pairs);
  }

  /** Returns all entries as a storage record. */
  public Map<String, @Nullable Object> record() {
    return record(any -> true);
  }

  private static List<@Nullable Object> pair(Object key, @Nullable Object value) {
    return Collections.unmodifiableList(Arrays.asList(key, value));
  }

  /** Adds the entries of a storage record, which may be empty. */
  public void load(Map<String, @Nullable Object> record) {
    if (record.get("values") instanceof List<?> pairs) {
      for (Object one : pairs) {
        if (one instanceof List<?> pair && pair.get(0) != null) {
          values.put(pair.get(0), pair.get(1));
        }
      }
    }
  }
}
