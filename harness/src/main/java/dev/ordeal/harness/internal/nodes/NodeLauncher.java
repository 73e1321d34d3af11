package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Node;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The base class for starting nodes, with the code that the process backend and the container
 * backend share.
 */
public abstract class NodeLauncher implements Launcher {
  /** The exit codes by which a shell or an engine reports that it cannot run a program. */
  private static final Set<Long> NOT_EXECUTABLE = Set.of(126L, 127L);

  private static final String FAKETIME_DEADLOCK =
      "; try it without withClocks(): libfaketime can deadlock a program with a built-in memory"
          + " allocator, such as mongod, before it prints anything";

  private final RealCluster cluster;
  private final NodeSettings settings;

  /** Creates the launcher of this cluster. */
  protected NodeLauncher(RealCluster cluster) {
    this.cluster = cluster;
    this.settings = cluster.nodeSettings();
  }

  /** Launches the node's process or container. */
  protected abstract void spawn(Node node);

  /** Returns the exit code of a node that has ended. */
  protected abstract Optional<Long> exitCode(Node node);

  /** Returns the end of the node's log as text, for a failure. */
  protected abstract String logText(Node node);

  @Override
  public final void launch(Node node) {
    cluster.launching(node);
    spawn(node);
  }

  @Override
  public final Optional<String> end(Node node) {
    return exitCode(node).map(code -> "ended with exit code " + code);
  }

  @Override
  public final boolean seesCrashes() {
    return true;
  }

  @Override
  public final boolean alive(Node node) {
    return cluster.alive(node);
  }

  @Override
  public final ReadyQuestion question(Node node) {
    Predicate<Node> printed =
        settings
            .readyLine()
            .<Predicate<Node>>map(line -> new PrintedLine(line, cluster.logFile(node.name())))
            .orElse(any -> true);
    return new ReadyQuestion(node, printed.and(settings.readyWhen()));
  }

  @Override
  public final String explanation(Node node) {
    String text = logText(node);
    boolean mayBeDeadlocked =
        settings.has(NodeSettings.Option.CLOCKS) && alive(node) && log(node).isEmpty();
    return cluster.hint(text) + (mayBeDeadlocked ? FAKETIME_DEADLOCK : "") + "; " + text;
  }

  @Override
  public Optional<String> harnessTrouble(Node node) {
    if (cluster.haveDisksEnded()) {
      return Optional.of(
          "the FUSE server behind the fault-injecting disks (withDisks()) has exited");
    } else if (!cluster.hint(logText(node)).isEmpty()) {
      return Optional.of(
          "the file system of withDisks() does not support an operation that the node needs");
    } else if (exitCode(node).filter(NOT_EXECUTABLE::contains).isPresent()) {
      return Optional.of("a program or library is missing or not executable");
    } else if (settings.has(NodeSettings.Option.CLOCKS)
        && log(node).stream().anyMatch(line -> line.startsWith("libfaketime"))) {
      return Optional.of("libfaketime, which withClocks() preloads, reported an error");
    }
    return cluster.broken();
  }
}
