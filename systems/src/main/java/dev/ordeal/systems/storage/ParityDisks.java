package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An erasure-coded disk array. Each block is encoded into one fragment ("part") per disk, and any
 * {@value #NEEDED} fragments reconstruct it. This is coded atomic storage with garbage collection
 * (Cadambe, Lynch, Médard and Musial, A Coded Shared Atomic Memory Algorithm for Message Passing
 * Architectures, 2014).
 *
 * <p>A write sends each disk its fragment of a new version. When a quorum has stored them, it marks
 * the version as final at a quorum. A read queries the newest final version and then fetches its
 * fragments, which also marks it as final at a quorum. Any two quorums have enough disks in common
 * to reconstruct a block. An interrupted write therefore leaves no write hole: fragments of
 * different versions are never combined, and a version that is not final is never read.
 *
 * <p>A disk keeps the newest final version, the previous one for reads in flight, and any newer
 * versions. A reader that requests a discarded version is directed to the newest one.
 */
final class ParityDisks extends RedundantDisks {
  private static final int NEEDED = 3;

  /** The number of final versions that a disk keeps while reads may be in flight. */
  private static final int KEPT = 2;

  private static final Map<String, @Nullable Object> DONE = Bodies.of("done", true);

  private long stored;
  private long size;

  ParityDisks(Timings timings) {
    super(timings);
  }

  private ReedSolomon code() {
    return new ReedSolomon(NEEDED, host().nodes().size());
  }

  /**
   * Returns the smallest quorum size for which two quorums share enough disks to reconstruct a
   * block.
   */
  @Override
  int quorum() {
    return (host().nodes().size() + NEEDED + 1) / 2;
  }

  private static Map<String, @Nullable Object> question(String type, String key, Version version) {
    return Bodies.of("type", type, "key", key, "number", version.number(), "by", version.by());
  }

  private static Version newest(Map<String, Map<String, @Nullable Object>> responses) {
    return responses.values().stream()
        .map(Version::in)
        .max(Version::compareTo)
        .orElse(Version.NONE);
  }

  @Override
  void read(String key, Consumer<Copy> found, Runnable late) {
    callQuorum(
        Bodies.of("type", "newest", "key", key),
        responses -> fetch(key, newest(responses), found, late),
        late);
  }

  private void fetch(String key, Version version, Consumer<Copy> found, Runnable late) {
    if (version.equals(Version.NONE)) {
      found.accept(Copy.NONE);
      return;
    }
    call(
            responses ->
                responses.size() >= quorum()
                    && (parts(responses).size() >= NEEDED || newest(responses).isAfter(version)),
            responses -> {
              if (parts(responses).size() >= NEEDED) {
                found.accept(new Copy(version, decode(responses)));
              } else {
                fetch(key, newest(responses), found, late);
              }
            },
            late)
        .sendRequest(host().nodes(), question("fetch", key, version));
  }

  /** Returns the fragments in the responses, by disk index. */
  private Map<Integer, byte[]> parts(Map<String, Map<String, @Nullable Object>> responses) {
    var parts = new HashMap<Integer, byte[]>();
    responses.forEach((node, response) -> {
      String part = Bodies.textOrNull(response, "part");
      if (part != null) {
        parts.put(host().nodes().indexOf(node), Parts.bytes(part));
      }
    });
    return parts;
  }

  private String decode(Map<String, Map<String, @Nullable Object>> responses) {
    long length =
        responses.values().stream()
            .filter(response -> response.get("part") != null)
            .mapToLong(response -> Bodies.number(response, "size"))
            .findFirst()
            .orElse(0);
    byte[] text = code().decode(parts(responses), (int) length);
    return new String(text, StandardCharsets.UTF_8);
  }

  @Override
  void write(String key, String text, Consumer<Map<String, @Nullable Object>> response) {
    callQuorum(
        Bodies.of("type", "newest", "key", key),
        responses -> {
          Version next = newest(responses).next(host().random());
          prepare(key, next, text, response);
        },
        () -> response.accept(StoreResponses.unavailable(key)));
  }

  /**
   * Stores the fragments. A timeout here is a definite failure, because a version that is not final
   * is never read.
   */
  private void prepare(
      String key, Version next, String text, Consumer<Map<String, @Nullable Object>> response) {
    DiskCall call =
        call(
            responses -> responses.size() >= quorum(),
            responses -> finish(key, next, response),
            () -> response.accept(StoreResponses.unavailable(key)));
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    List<byte[]> parts = code().encode(bytes);
    for (String node : host().nodes()) {
      String part = Parts.text(parts.get(host().nodes().indexOf(node)));
      Map<String, @Nullable Object> question =
          Bodies.with(question("prepare", key, next), "size", (long) bytes.length);
      call.sendRequest(List.of(node), Bodies.with(question, "part", part));
    }
  }

  private void finish(String key, Version next, Consumer<Map<String, @Nullable Object>> response) {
    callQuorum(
        question("finish", key, next),
        responses -> response.accept(StoreResponses.WRITTEN),
        () ->
            response.accept(ErrorCode.TIMEOUT.body("too few disks finalised the write of " + key)));
  }

  @Override
  Map<String, @Nullable Object> respond(
      String type, String key, List<?> content, Map<String, @Nullable Object> question) {
    Parts parts = Parts.of(content);
    if (type.equals("newest")) {
      return toBody(parts.newest());
    }
    Version version = Version.in(question);
    if (type.equals("prepare")) {
      put(
          key,
          parts,
          parts
              .store(version, Bodies.number(question, "size"), Bodies.text(question, "part"))
              .trim(KEPT));
      return DONE;
    }
    Parts.Part requested = parts.get(version);
    Parts known = parts.finish(version).trim(KEPT);
    put(key, parts, known);
    return type.equals("finish")
        ? DONE
        : Bodies.with(
            Bodies.with(toBody(known.newest()), "size", requested.size()),
            "part",
            requested.bytes());
  }

  private static Map<String, @Nullable Object> toBody(Parts.Part part) {
    return Bodies.of("number", part.version().number(), "by", part.version().by());
  }

  private void put(String key, Parts before, Parts after) {
    if (!after.equals(before)) {
      blocks().write(key, after.content());
    }
  }

  @Override
  void keep(String key, Copy copy) {
    Parts here = blocks().read(key).map(Parts::of).orElse(new Parts(List.of()));
    Parts more = here;
    String text = copy.text();
    if (text != null) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      byte[] part = code().encode(bytes).get(host().nodes().indexOf(host().name()));
      more =
          here.store(copy.version(), bytes.length, Parts.text(part))
              .finish(copy.version())
              .trim(KEPT);
    }
    blocks().write(key, more.content());
  }

  /**
   * Discards superseded versions, whose readers have finished by now, and restores a fragment that
   * never arrived.
   */
  @Override
  void review(String key, List<?> content) {
    Parts parts = Parts.of(content);
    Parts needed = parts.trim(1);
    put(key, parts, needed);
    stored += needed.room();
    size += needed.newest().size();
    if (needed.newest().bytes() == null && !needed.newest().equals(Parts.Part.NONE)) {
      repairer().complete(key);
    }
  }

  @Override
  long room() {
    long percent = size == 0 ? 0 : 100 * stored * host().nodes().size() / size;
    stored = 0;
    size = 0;
    return percent;
  }
}
