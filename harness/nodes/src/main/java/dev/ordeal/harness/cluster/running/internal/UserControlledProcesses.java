package dev.ordeal.harness.cluster.running.internal;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.running.NodeAction;
import dev.ordeal.harness.cluster.running.internal.RunningRunner.Way;
import dev.ordeal.harness.internal.nodes.FreezingKill;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Kills, stops, pauses and restarts nodes with the actions that the user supplied. A node has one
 * action at a time. Different nodes can be hit in parallel, but are healed one after another.
 */
final class UserControlledProcesses {
  private final Map<Deed, Way> ways;
  private final Consumer<Node> ended;
  private final Map<String, Way> down = new ConcurrentHashMap<>();
  private final Map<String, Way> paused = new ConcurrentHashMap<>();
  private final Map<String, Object> locks = new ConcurrentHashMap<>();

  /**
   * Creates an instance that uses the given actions.
   *
   * @param ended is called after a node has been killed or stopped
   */
  UserControlledProcesses(Map<Deed, Way> ways, Consumer<Node> ended) {
    this.ways = ways;
    this.ended = ended;
  }

  Optional<String> objection(Deed operation) {
    if (ways.containsKey(operation)) {
      return Optional.empty();
    }
    var hint =
        switch (operation) {
          case KILL -> ".kills(node -> ..., node -> ...) to kill and restart a node";
          case STOP -> ".stops(node -> ..., node -> ...) to stop and restart a node";
          case PAUSE -> ".pauses(node -> ..., node -> ...) to pause and resume a node";
        };
    return Optional.of(
        "Ordeal did not start the nodes, and has no action for this fault; add " + hint);
  }

  private Way way(Deed operation) {
    var way = ways.get(operation);
    if (way == null) {
      throw new IllegalStateException(objection(operation).orElseThrow());
    }
    return way;
  }

  private static void act(String what, NodeAction action, Node node) {
    try {
      action.to(node);
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(what + " " + node.name() + " was interrupted", interrupt);
    } catch (Exception failure) {
      throw new IllegalStateException(what + " " + node.name() + " failed: " + failure, failure);
    }
  }

  private Object lock(Node node) {
    return locks.computeIfAbsent(node.name(), any -> new Object());
  }

  private void end(String what, Deed operation, Node node) {
    var way = way(operation);
    synchronized (lock(node)) {
      if (alive(node)) {
        // Record it first: an action that fails halfway must be undone too.
        down.put(node.name(), way);
        act(what, way.there(), node);
        paused.remove(node.name());
        ended.accept(node);
      }
    }
  }

  /** Suspends a node ahead of its kill, if the kill action allows that. */
  void freeze(Node node) {
    var way = ways.get(Deed.KILL);
    if (way != null && way.there() instanceof FreezingKill kill && alive(node)) {
      kill.freeze(node);
    }
  }

  void kill(Node node) {
    end("killing", Deed.KILL, node);
  }

  void stop(Node node) {
    resume(node);
    end("stopping", Deed.STOP, node);
  }

  /** Runs the user's action that starts a node; it is repeated only if it throws. */
  synchronized void launch(Node node) {
    heal("starting", down, node);
  }

  private void heal(String what, Map<String, Way> affected, Node node) {
    synchronized (lock(node)) {
      var way = affected.get(node.name());
      if (way != null) {
        act(what, way.back(), node);
        affected.remove(node.name());
      }
    }
  }

  void pause(Node node) {
    var way = way(Deed.PAUSE);
    synchronized (lock(node)) {
      if (!alive(node)) {
        throw new IllegalStateException(node.name() + " cannot be paused: it is not running");
      }
      if (paused.putIfAbsent(node.name(), way) == null) {
        act("pausing", way.there(), node);
      }
    }
  }

  synchronized void resume(Node node) {
    heal("resuming", paused, node);
  }

  boolean alive(Node node) {
    return !down.containsKey(node.name());
  }
}
