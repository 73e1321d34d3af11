package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WriteAhead;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The checksummed blocks on one disk of a disk array. The blocks are divided among {@value
 * #REGIONS} regions, and the disk stores a list of the blocks in each region. A region is complete
 * ("whole") if its list is present and intact. A replacement disk, or one that crashed during a
 * rebuild, therefore knows which regions it lacks.
 */
final class Blocks {
  static final int REGIONS = 64;

  private final Sealed records;
  private final List<Region> regions = new ArrayList<>();

  private static final class Region {
    private final String record;
    private final NavigableSet<String> keys = new TreeSet<>();
    private boolean isNew = true;
    private boolean whole;

    private Region(String record) {
      this.record = record;
    }
  }

  /** Loads the region lists from the disk. */
  Blocks(WriteAhead storage) {
    this.records = new Sealed(storage);
    for (int number = 0; number < REGIONS; number++) {
      var region = new Region("region/" + number);
      regions.add(region);
      region.isNew = !records.has(region.record);
      records.read(region.record).ifPresent(keys -> load(region, keys));
    }
  }

  private static void load(Region region, List<?> keys) {
    region.keys.addAll(Bodies.texts(Bodies.of("keys", keys), "keys"));
    region.whole = true;
  }

  private Region region(String key) {
    return regions.get(Math.floorMod(key.hashCode(), REGIONS));
  }

  private void save(Region region) {
    region.isNew = false;
    records.write(region.record, List.copyOf(region.keys));
  }

  /**
   * Marks all unwritten regions as complete. This is valid only for an original disk of the array,
   * which has missed nothing.
   */
  void format() {
    for (Region region : regions) {
      if (region.isNew) {
        region.whole = true;
        // Blocks that arrived while the array was forming are not yet listed on the disk.
        if (!region.keys.isEmpty()) {
          save(region);
        }
      }
    }
  }

  /** Marks all regions as incomplete, until they have been compared with those of other disks. */
  void distrust() {
    regions.forEach(region -> region.whole = false);
  }

  /** Returns whether all regions are complete. */
  boolean isWhole() {
    return regions.stream().allMatch(region -> region.whole);
  }

  /** Returns whether the region of the given block is complete. */
  boolean isWhole(String key) {
    return region(key).whole;
  }

  /** Returns whether the region with the given number is complete. */
  boolean isWhole(int region) {
    return regions.get(region).whole;
  }

  /** Returns the keys of the blocks in a region. */
  List<String> keys(int region) {
    return List.copyOf(regions.get(region).keys);
  }

  /** Marks a region as complete, once all of its blocks are durable. */
  void complete(int region) {
    regions.get(region).whole = true;
    save(regions.get(region));
  }

  /** Rewrites a region's list if it is corrupt. */
  void scrub(int region) {
    Region looked = regions.get(region);
    if (looked.whole && !looked.isNew && records.read(looked.record).isEmpty()) {
      save(looked);
    }
  }

  /**
   * Returns a block's content, which is an empty list if it was never written, or an empty Optional
   * if it is corrupt.
   *
   * <p>An unlisted block counts as never written: a crash kept the block but lost its list entry,
   * so the write was never acknowledged.
   */
  Optional<List<?>> read(String key) {
    if (!region(key).keys.contains(key)) {
      return Optional.of(List.of());
    }
    return records.has(name(key)) ? records.read(name(key)) : Optional.of(List.of());
  }

  private static String name(String key) {
    return "block/" + key;
  }

  /** Replaces a block's content. */
  void write(String key, List<?> content) {
    records.write(name(key), content);
    Region region = region(key);
    if (region.keys.add(key) && region.whole) {
      save(region);
    }
  }
}
