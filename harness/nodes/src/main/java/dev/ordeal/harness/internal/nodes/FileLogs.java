package dev.ordeal.harness.internal.nodes;

import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Follows node logs that are stored in files. */
public final class FileLogs implements WholeLogs, AutoCloseable {
  private final Function<Node, Path> files;
  private final Consumer<Node> flush;
  private final BiFunction<Node, Boolean, Optional<String>> doubt;
  private final Set<LogFollower> open = ConcurrentHashMap.newKeySet();

  /**
   * Creates the capability.
   *
   * @param files returns the log file of a node, which need not exist yet
   * @param flush returns when that file has all that the node has printed so far
   * @param doubt returns why a search may miss a line, given whether the file has colour codes
   */
  public FileLogs(
      Function<Node, Path> files,
      Consumer<Node> flush,
      BiFunction<Node, Boolean, Optional<String>> doubt) {
    this.files = files;
    this.flush = flush;
    this.doubt = doubt;
  }

  @Override
  public Following follow(Node node, Consumer<String> line) {
    return read(node, false, line);
  }

  @Override
  public Reading read(Node node, boolean fromStart, Consumer<String> line) {
    var follower =
        new LogFollower(
            node.name(),
            files.apply(node),
            () -> flush.accept(node),
            hasColours -> doubt.apply(node, hasColours),
            fromStart,
            line);
    open.removeIf(LogFollower::isClosed);
    open.add(follower);
    follower.start();
    return follower;
  }

  /** Stops following all logs. Idempotent. */
  @Override
  public void close() {
    open.forEach(LogFollower::close);
    open.clear();
  }
}
