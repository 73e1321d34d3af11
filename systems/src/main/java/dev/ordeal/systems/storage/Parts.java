package dev.ordeal.systems.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The erasure-coded fragments ("parts") of one block that one disk stores. There is a fragment for
 * each version of the block that may still be read, oldest first.
 */
record Parts(List<Part> all) {

  /**
   * This disk's fragment of one version.
   *
   * @param isFinal whether enough disks are known to have their fragments, so that the version may
   *     be read
   * @param size the size of the whole block, in bytes
   * @param bytes the fragment in Base64, or null if this disk never received it
   */
  record Part(Version version, boolean isFinal, long size, @Nullable String bytes) {
    static final Part NONE = new Part(Version.NONE, true, 0, null);

    private List<@Nullable Object> record() {
      return Collections.unmodifiableList(
          Arrays.asList(version.number(), version.by(), isFinal, size, bytes));
    }

    private static Part of(List<?> record) {
      return new Part(
          new Version((Long) record.get(0), (Long) record.get(1)),
          (Boolean) record.get(2),
          (Long) record.get(3),
          (String) record.get(4));
    }
  }

  static String text(byte[] part) {
    return Base64.getEncoder().encodeToString(part);
  }

  static byte[] bytes(String part) {
    return Base64.getDecoder().decode(part);
  }

  /** Parses the fragments from their on-disk form. */
  static Parts of(List<?> content) {
    return new Parts(content.stream().map(part -> Part.of((List<?>) part)).toList());
  }

  List<?> content() {
    return all.stream().map(Part::record).toList();
  }

  /** Returns the fragment of a version, which has no bytes if it is not stored. */
  Part get(Version version) {
    return all.stream()
        .filter(part -> part.version().equals(version))
        .findFirst()
        .orElse(new Part(version, false, 0, null));
  }

  /** Returns the fragment of the newest final version. */
  Part newest() {
    return all.stream()
        .filter(Part::isFinal)
        .max(Comparator.comparing(Part::version))
        .orElse(Part.NONE);
  }

  /** Returns a copy that includes the fragment of a version. */
  Parts store(Version version, long size, String bytes) {
    return with(new Part(version, get(version).isFinal(), size, bytes));
  }

  /** Returns a copy in which a version is final. */
  Parts finish(Version version) {
    Part part = get(version);
    return with(new Part(version, true, part.size(), part.bytes()));
  }

  private Parts with(Part part) {
    var parts = new ArrayList<>(all);
    parts.removeIf(other -> other.version().equals(part.version()));
    parts.add(part);
    parts.sort(Comparator.comparing(Part::version));
    return new Parts(List.copyOf(parts));
  }

  /**
   * Returns a copy without the versions that precede the last {@code kept} final ones. A reader of
   * a discarded version is directed to the newest final version, which can always be reconstructed.
   */
  Parts trim(int kept) {
    List<Version> readable = all.stream().filter(Part::isFinal).map(Part::version).toList();
    if (readable.size() <= kept) {
      return this;
    }
    Version oldest = readable.get(readable.size() - kept);
    return new Parts(all.stream().filter(part -> !oldest.isAfter(part.version())).toList());
  }

  /** Returns the total size of the fragments, in bytes. */
  long room() {
    return all.stream()
        .map(Part::bytes)
        .mapToLong(bytes -> bytes == null ? 0 : bytes(bytes).length)
        .sum();
  }
}
