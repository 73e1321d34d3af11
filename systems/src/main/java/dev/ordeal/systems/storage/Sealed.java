package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Checksum;
import dev.ordeal.systems.port.WriteAhead;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checksummed records on a disk. A record that is corrupt or stored under the wrong name is treated
 * as unreadable.
 */
record Sealed(WriteAhead storage) {
  private static final String CONTENT = "content";
  private static final String CHECKSUM = "checksum";

  /** Replaces a record. */
  void write(String name, List<?> content) {
    storage.write(name, Bodies.of(CONTENT, content, CHECKSUM, checksum(name, content)));
  }

  private static long checksum(String name, List<?> content) {
    return Checksum.of(name, Map.of(CONTENT, content));
  }

  /** Returns whether a record exists, even if it is corrupt. */
  boolean has(String name) {
    return storage.read(name).isPresent();
  }

  /** Returns a record's content, or empty if the record is missing or corrupt. */
  Optional<List<?>> read(String name) {
    var record = storage.read(name).orElse(Map.of());
    return record.get(CONTENT) instanceof List<?> content
            && record.get(CHECKSUM) instanceof Long checksum
            && checksum == checksum(name, content)
        ? Optional.of(content)
        : Optional.empty();
  }
}
