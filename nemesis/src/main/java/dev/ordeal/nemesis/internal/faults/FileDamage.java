package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.internal.supervision.Supervision;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.ChosenNodes;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Damages the files of one node that match a fault's pattern. Damage is confirmed by listing and
 * reading the files again.
 */
final class FileDamage {
  private static final String WHAT = "damage the files of nodes";

  /** The most files that an observation names. */
  private static final int MOST_NAMED = 10;

  private final Cluster cluster;
  private final DataFiles files;
  private final Node node;
  private final Parameters parameters;
  private final RandomGenerator random;

  private FileDamage(Cluster cluster, Node node, Parameters parameters, RandomGenerator random) {
    this.cluster = cluster;
    this.files = Capabilities.require(cluster, DataFiles.class, WHAT);
    this.node = node;
    this.parameters = parameters;
    this.random = random;
  }

  /** Returns an instance for each node. They share the random choices of the injection. */
  static List<FileDamage> of(ChosenNodes chosen, Cluster cluster) {
    RandomGenerator random = chosen.parameters().random();
    return chosen.nodes().stream()
        .map(node -> new FileDamage(cluster, node, chosen.parameters(), random))
        .toList();
  }

  static void requireSupport(Node node, Cluster cluster) {
    Capabilities.requireNo(
        cluster, WHAT, Capabilities.require(cluster, DataFiles.class, WHAT).obstacle(node));
  }

  /** Flips one bit in each of some written bytes of each file. */
  ProbeResult corrupt() {
    int bytes = Integer.parseInt(parameters.text("bytes"));
    return damage(
        files.list(node),
        (file, size) -> {
          var flips = new WrittenData(files, node, file, size).choose(bytes, random);
          flips.replaceAll((offset, value) -> (byte) (value ^ (1 << random.nextInt(Byte.SIZE))));
          String offsets =
              flips.keySet().stream()
                  .limit(MOST_NAMED)
                  .map(String::valueOf)
                  .collect(Collectors.joining(" ", "", flips.size() > MOST_NAMED ? " ..." : ""));
          Runnable flip =
              () -> flips.forEach((at, to) -> files.overwrite(node, file, at, new byte[] {to}));
          return Optional.of(new Change("flipped " + file + " at " + offsets, flip))
              .filter(any -> !flips.isEmpty());
        });
  }

  /** Cuts each file before its last written byte. */
  ProbeResult truncate() {
    return damage(
        files.list(node),
        (file, size) -> {
          long end = new WrittenData(files, node, file, size).end();
          long kept = end == 0 ? 0 : random.nextLong(end);
          String text = "cut %s to %d of %d written bytes".formatted(file, kept, end);
          return Optional.of(new Change(text, () -> files.truncate(node, file, kept)))
              .filter(any -> end > 0);
        });
  }

  ProbeResult delete() {
    return damage(
        files.list(node),
        (file, size) -> Optional.of(new Change("deleted " + file, () -> files.delete(node, file))));
  }

  /** Copies the files, and returns the action that puts the copies back once the node is down. */
  Supplier<ProbeResult> save() {
    var saved = new ArrayList<>(matching(files.list(node)));
    saved.removeIf(file -> !files.save(node, file));
    return () -> {
      var present = files.list(node);
      var changed = new ArrayList<String>();
      for (String file : saved) {
        if (present.containsKey(file) && changed.size() < limit()) {
          String before = files.checksum(node, file);
          files.restore(node, file);
          if (!before.equals(files.checksum(node, file))) {
            changed.add("reverted " + file);
          }
        }
      }
      return result(present, changed, List.of());
    };
  }

  private record Change(String text, Runnable action) {}

  /**
   * Changes the matching files.
   *
   * @param plan returns the change of a file of some size; empty if it has nothing to damage
   */
  private ProbeResult damage(
      SortedMap<String, Long> present, BiFunction<String, Long, Optional<Change>> plan) {
    var checksums = new TreeMap<String, String>();
    var texts = new TreeMap<String, String>();
    IllegalStateException failure = null;
    try {
      for (String file : matching(present)) {
        if (texts.size() < limit()) {
          var change = plan.apply(file, present.getOrDefault(file, 0L));
          if (change.isPresent()) {
            checksums.put(file, files.checksum(node, file));
            texts.put(file, change.get().text);
            change.get().action.run();
          }
        }
      }
    } catch (IllegalStateException partway) {
      // The damage so far must be recorded, or the node would be blamed for refusing to start.
      failure = partway;
    }
    var left = files.list(node).keySet();
    var intact =
        checksums.entrySet().stream()
            .filter(one -> left.contains(one.getKey()))
            .filter(one -> one.getValue().equals(files.checksum(node, one.getKey())))
            .map(Map.Entry::getKey)
            .toList();
    intact.forEach(texts::remove);
    if (failure != null && texts.isEmpty()) {
      throw failure;
    }
    ProbeResult result = result(present, List.copyOf(texts.values()), intact);
    return failure == null
        ? result
        : new ProbeResult(true, result.observation() + "; then: " + failure.getMessage());
  }

  private int limit() {
    return parameters.has(ConnectionFaults.COUNT)
        ? Integer.parseInt(parameters.text(ConnectionFaults.COUNT))
        : Integer.MAX_VALUE;
  }

  /** Returns the files that match the pattern, in a random order. */
  private List<String> matching(SortedMap<String, Long> present) {
    var glob = FileSystems.getDefault().getPathMatcher("glob:" + parameters.text("files"));
    var shuffled = new ArrayList<String>();
    for (String file : present.keySet()) {
      if (glob.matches(Path.of(file))) {
        shuffled.add(random.nextInt(shuffled.size() + 1), file);
      }
    }
    return shuffled;
  }

  private ProbeResult result(
      SortedMap<String, Long> present, List<String> changes, List<String> intact) {
    if (!changes.isEmpty()) {
      cluster.capability(Supervision.class).ifPresent(nodes -> nodes.damaged(node));
      return new ProbeResult(true, node.name() + ": " + some(changes));
    } else if (!intact.isEmpty()) {
      return new ProbeResult(false, node.name() + " still has the same " + some(intact));
    } else if (present.isEmpty()) {
      return new ProbeResult(
          false, node.name() + " has no files: does the node write to place.data()?");
    }
    String none = ProbeReason.NO_FILE.text() + "; it has " + some(List.copyOf(present.keySet()));
    return new ProbeResult(false, matching(present).isEmpty() ? none : ProbeReason.NO_DATA.text());
  }

  private static String some(List<String> all) {
    return all.stream().sorted().limit(MOST_NAMED).collect(Collectors.joining(", "))
        + (all.size() > MOST_NAMED ? " and " + (all.size() - MOST_NAMED) + " more" : "");
  }
}
