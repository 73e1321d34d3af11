package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A mirrored disk array, in which every disk stores every block as an atomic register. A write
 * queries a majority for the newest version, and stores the next version on a majority. A read
 * writes its value back to a majority before it responds, unless a majority already has it. This is
 * ABD (Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, 1995), in the
 * multi-writer form of Lynch and Shvartsman, 1997.
 *
 * <p>On disk, a block is a list of three items: its version number, the version's tie-breaker, and
 * its content as text.
 */
final class MirroredDisks extends RedundantDisks {
  private static final Map<String, @Nullable Object> STORED = Bodies.of("stored", true);

  private final boolean verifies;

  /**
   * Creates one disk.
   *
   * @param verifies whether each start begins with a {@link Verification}
   */
  MirroredDisks(Timings timings, boolean verifies) {
    super(timings);
    this.verifies = verifies;
  }

  @Override
  boolean trustsItsDisk() {
    return !verifies;
  }

  @Override
  public boolean repairsStorage() {
    return verifies;
  }

  @Override
  void recover(Runnable done) {
    if (verifies) {
      new Verification(this, host()).begin(done);
    } else {
      super.recover(done);
    }
  }

  @Override
  int quorum() {
    return host().nodes().size() / 2 + 1;
  }

  @Override
  void read(String key, Consumer<Copy> found, Runnable late) {
    callQuorum(
        Bodies.of("type", "load", "key", key),
        responses -> {
          Copy newest = newest(responses.values());
          if (responses.values().stream().allMatch(one -> copy(one).equals(newest))) {
            found.accept(newest);
          } else {
            store(key, newest, () -> found.accept(newest), late);
          }
        },
        late);
  }

  @Override
  void write(String key, String text, Consumer<Map<String, @Nullable Object>> response) {
    callQuorum(
        Bodies.of("type", "load", "key", key),
        responses -> {
          Version next = newest(responses.values()).version().next(host().random());
          store(
              key,
              new Copy(next, text),
              () -> response.accept(StoreResponses.WRITTEN),
              () ->
                  response.accept(
                      ErrorCode.TIMEOUT.body("too few disks acknowledged the write of " + key)));
        },
        () -> response.accept(StoreResponses.unavailable(key)));
  }

  private void store(String key, Copy copy, Runnable stored, Runnable late) {
    callQuorum(
        Bodies.of(
            "type",
            "store",
            "key",
            key,
            "number",
            copy.version().number(),
            "by",
            copy.version().by(),
            "text",
            copy.text()),
        responses -> stored.run(),
        late);
  }

  private static Copy newest(Collection<Map<String, @Nullable Object>> responses) {
    Copy newest = Copy.NONE;
    for (Map<String, @Nullable Object> response : responses) {
      Copy copy = copy(response);
      newest = copy.version().isAfter(newest.version()) ? copy : newest;
    }
    return newest;
  }

  static Copy copy(Map<String, @Nullable Object> message) {
    return new Copy(Version.in(message), Bodies.textOrNull(message, "text"));
  }

  static Copy copy(List<?> content) {
    return content.isEmpty()
        ? Copy.NONE
        : new Copy(
            new Version((Long) content.get(0), (Long) content.get(1)), (String) content.get(2));
  }

  @Override
  Map<String, @Nullable Object> respond(
      String type, String key, List<?> content, Map<String, @Nullable Object> question) {
    Copy here = copy(content);
    if (type.equals("store")) {
      Copy offered = copy(question);
      if (offered.version().isAfter(here.version())) {
        put(key, offered);
      }
      return STORED;
    }
    return toBody(here);
  }

  static Map<String, @Nullable Object> toBody(Copy copy) {
    return Bodies.of(
        "number", copy.version().number(), "by", copy.version().by(), "text", copy.text());
  }

  private void put(String key, Copy copy) {
    String text = copy.text();
    blocks()
        .write(
            key,
            text == null ? List.of() : List.of(copy.version().number(), copy.version().by(), text));
  }

  @Override
  void keep(String key, Copy copy) {
    boolean isNewer =
        blocks()
            .read(key)
            .map(content -> copy.version().isAfter(copy(content).version()))
            .orElse(true);
    if (isNewer) {
      put(key, copy);
    }
  }

  @Override
  long room() {
    return 100L * host().nodes().size();
  }
}
