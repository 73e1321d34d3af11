package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WriteAhead;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A hash-ring node's local key-value store, whose keys can be listed after a restart. Each key has
 * its own storage record. An index lists all keys, and is split into 256 records so that adding a
 * key rewrites only one of them.
 *
 * <p>A crash before the sync may keep a record but lose its index entry. The key is then unknown,
 * which is correct because the write was never acknowledged.
 */
final class KeyStore {
  private static final int BUCKETS = 256;

  private final WriteAhead storage;
  private final String name;
  private final NavigableMap<String, Map<String, @Nullable Object>> records = new TreeMap<>();
  private final List<List<Object>> index = new ArrayList<>();

  /**
   * Loads the stored records.
   *
   * @param storage the storage, which may also hold other data
   * @param name the key prefix, so that several stores can share the storage
   */
  KeyStore(WriteAhead storage, String name) {
    this.storage = storage;
    this.name = name;
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      var keys = new ArrayList<Object>();
      index.add(keys);
      storage.read(bucketName(bucket)).ifPresent(saved -> load(saved, keys));
    }
  }

  private void load(Map<String, @Nullable Object> saved, List<Object> keys) {
    if (saved.get("keys") instanceof List<?> listed) {
      for (Object key : listed) {
        if (key instanceof String text) {
          Map<String, @Nullable Object> record = storage.read(recordName(text)).orElse(Map.of());
          if (!record.isEmpty()) {
            keys.add(text);
            records.put(text, record);
          }
        }
      }
    }
  }

  private String bucketName(int bucket) {
    return name + "-index/" + bucket;
  }

  private String recordName(String key) {
    return name + "/" + key;
  }

  private static int bucketOf(String key) {
    return (int) (Token.of(key) >>> 56);
  }

  /** Returns the record of a key, or null if it has none. */
  @Nullable Map<String, @Nullable Object> get(String key) {
    return records.get(key);
  }

  /**
   * Replaces the record of a key with a non-empty record, without waiting for it to become durable.
   */
  void put(String key, Map<String, @Nullable Object> record) {
    if (records.put(key, record) == null) {
      int bucket = bucketOf(key);
      index.get(bucket).add(key);
      saveIndex(bucket);
    }
    storage.write(recordName(key), record);
  }

  /** Removes a key. */
  void remove(String key) {
    if (records.remove(key) != null) {
      int bucket = bucketOf(key);
      index.get(bucket).remove(key);
      saveIndex(bucket);
      storage.write(recordName(key), Map.of());
    }
  }

  private void saveIndex(int bucket) {
    storage.write(bucketName(bucket), Bodies.of("keys", List.copyOf(index.get(bucket))));
  }

  /** Returns all keys in lexicographic order. */
  NavigableSet<String> keys() {
    return records.navigableKeySet();
  }
}
