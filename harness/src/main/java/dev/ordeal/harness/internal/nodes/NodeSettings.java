package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What every backend with real nodes is told about them.
 *
 * @param count how many there are
 * @param startTimeout how long one has to get ready
 * @param readyLine what one that is ready has printed
 * @param readyWhen holds for one that is ready, beyond accepting connections
 * @param leader who leads, where the system can tell
 * @param leaderLine what the leader has printed, where that tells
 * @param probe what probes ask them
 * @param options what is asked for beyond the usual
 */
public record NodeSettings(
    int count,
    Duration startTimeout,
    Optional<Pattern> readyLine,
    Predicate<? super Node> readyWhen,
    Optional<Function<? super List<Node>, Optional<Node>>> leader,
    Optional<Pattern> leaderLine,
    Question probe,
    Set<Option> options) {

  private static final Predicate<Node> ALWAYS_READY = node -> true;

  /** What is not so by default. */
  public enum Option {
    /** Links between nodes are cut by dropping packets, and not by proxies. */
    PACKETS,
    /** The nodes' data lie on faulty disks. */
    DISKS,
    /** Nodes run under libfaketime. */
    CLOCKS
  }

  /** Copies the options. */
  public NodeSettings {
    options = Set.copyOf(options);
  }

  /** So many nodes, which are ready once they accept connections. */
  public static NodeSettings of(int count, Duration startTimeout) {
    return new NodeSettings(
        count,
        startTimeout,
        Optional.empty(),
        ALWAYS_READY,
        Optional.empty(),
        Optional.empty(),
        Question.ours(),
        Set.of());
  }

  /** Returns whether the user has set a readiness check. */
  public boolean hasReadinessCheck() {
    return !ALWAYS_READY.equals(readyWhen);
  }

  /** The same with this timeout. */
  public NodeSettings withStartTimeout(Duration startTimeout) {
    return new NodeSettings(
        count, startTimeout, readyLine, readyWhen, leader, leaderLine, probe, options);
  }

  /** The same with this condition. */
  public NodeSettings withReadyWhen(Predicate<? super Node> readyWhen) {
    return new NodeSettings(
        count, startTimeout, readyLine, readyWhen, leader, leaderLine, probe, options);
  }

  /** The same, but one that is ready has printed such a line. */
  public NodeSettings withReadyLine(String regex) {
    var line = Optional.of(Pattern.compile(regex));
    return new NodeSettings(
        count, startTimeout, line, readyWhen, leader, leaderLine, probe, options);
  }

  /** The same, but who leads has printed such a line. */
  public NodeSettings withLeaderLine(String regex) {
    var line = Optional.of(Pattern.compile(regex));
    return new NodeSettings(
        count, startTimeout, readyLine, readyWhen, leader, line, probe, options);
  }

  /** The same with somebody who knows the leader. */
  public NodeSettings withLeader(Function<? super List<Node>, Optional<Node>> leader) {
    return new NodeSettings(
        count, startTimeout, readyLine, readyWhen, Optional.of(leader), leaderLine, probe, options);
  }

  /** The same with this question. */
  public NodeSettings withProbe(Question probe) {
    return new NodeSettings(
        count, startTimeout, readyLine, readyWhen, leader, leaderLine, probe, options);
  }

  /** The same with one option more. */
  public NodeSettings with(Option option) {
    var more = new HashSet<>(options);
    more.add(option);
    return new NodeSettings(
        count, startTimeout, readyLine, readyWhen, leader, leaderLine, probe, more);
  }

  /** Whether it was asked for. */
  public boolean has(Option option) {
    return options.contains(option);
  }
}
