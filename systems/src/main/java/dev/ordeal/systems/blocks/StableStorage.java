package dev.ordeal.systems.blocks;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Checksum;
import dev.ordeal.systems.port.Storage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores each record in two checksummed copies, and repairs a corrupt copy from the other. This is
 * the stable storage of Lampson and Sturgis, Crash recovery in a distributed data storage system,
 * 1979.
 *
 * <p>The paper writes the copies one after the other, because a crash may tear a write. Here a
 * crash leaves each copy either old or new, so both are written at once.
 */
final class StableStorage implements Storage {
  private static final List<String> COPIES = List.of("/a", "/b");

  private final Storage disk;

  StableStorage(Storage disk) {
    this.disk = disk;
  }

  /**
   * Returns the record from an intact copy, and makes the other copy equal to it. The copies may
   * differ after a crash, and later corruption must not expose a value other than the one returned
   * here.
   *
   * @throws DamagedException if neither copy is intact
   */
  @Override
  public Optional<Map<String, @Nullable Object>> read(String key) {
    var copies = COPIES.stream().map(copy -> disk.read(key + copy)).flatMap(Optional::stream);
    List<Map<String, @Nullable Object>> found = copies.toList();
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Map<String, @Nullable Object> whole =
        found.stream()
            .filter(copy -> isWhole(key, copy))
            .findFirst()
            .orElseThrow(() -> new DamagedException(key));
    if (!found.equals(List.of(whole, whole))) {
      writeCopies(key, whole);
    }
    return Optional.of(Bodies.fields(whole, "record"));
  }

  private static boolean isWhole(String key, Map<String, @Nullable Object> copy) {
    return copy.get("record") instanceof Map<?, ?> record
        && copy.get("checksum") instanceof Long checksum
        && checksum == Checksum.of(key, record);
  }

  @Override
  public void write(String key, Map<String, @Nullable Object> record) {
    writeCopies(key, Bodies.of("checksum", Checksum.of(key, record), "record", record));
  }

  private void writeCopies(String key, Map<String, @Nullable Object> copy) {
    COPIES.forEach(name -> disk.write(key + name, copy));
  }

  @Override
  public void sync(Runnable synced) {
    disk.sync(synced);
  }
}
