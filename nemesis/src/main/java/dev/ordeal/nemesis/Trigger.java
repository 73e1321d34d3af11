package dev.ordeal.nemesis;

import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.literals.Quotes;
import dev.ordeal.nemesis.internal.text.PlanParser;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An immutable description of an event that starts a {@link Triggered} plan: a client operation, a
 * log line, a point inside a node or a leader change.
 *
 * <p>On real nodes, logs are polled every 5 ms, and the leader every 10 ms.
 */
public sealed interface Trigger {

  /**
   * Returns this trigger as plan text, in the form that {@link #parse} and {@link Plan#parse} read.
   */
  String words();

  /**
   * Parses a trigger from the text that {@link #words} returns.
   *
   * @throws IllegalArgumentException if the text is invalid; the message gives the position
   */
  static Trigger parse(String words) {
    return PlanParser.trigger(words);
  }

  /**
   * Returns a trigger that fires when a client operation with the function {@code f} succeeds. The
   * name {@code *} matches any function.
   */
  static OnOps ok(String f) {
    return new OnOps(1, Op.Type.OK, f);
  }

  /**
   * Returns a trigger that fires when {@code count} client operations with the function {@code f}
   * have succeeded.
   *
   * @throws IllegalArgumentException if {@code count} is not positive
   */
  static OnOps ok(long count, String f) {
    return new OnOps(count, Op.Type.OK, f);
  }

  /**
   * Returns a trigger that fires when one of the nodes logs a line that contains a match of the
   * regular expression.
   *
   * @throws IllegalArgumentException if {@code nodes} is neither all nodes nor named nodes, or the
   *     pattern is invalid
   */
  static OnLog logs(Targets nodes, String pattern) {
    return new OnLog(nodes, pattern);
  }

  /**
   * Returns a trigger that fires when one of the nodes has handled an event in which it reached the
   * point. The points of a simulated node are {@code send TYPE}, {@code receive TYPE}, {@code
   * respond TYPE}, {@code timer}, {@code write KEY}, {@code sync}, {@code start}, {@code lead} and
   * {@code sometimes NAME}. Those of a JVM are its I/O calls, such as {@code after
   * Connection.commit at Orders.java:57}.
   *
   * <p>In simulation, the fault follows before any other event, unless the nemesis is busy: each of
   * its operations takes 0.1 ms of virtual time.
   *
   * <p>In a JVM, the thread waits at the point, and every other thread at its next point, until the
   * fault has been injected, for at most 5 s. This holds for a kill, a power loss, a torn write, a
   * pause, and a failed or delayed call. Before any other fault, and if the trigger has a delay,
   * the node continues at once.
   *
   * @throws IllegalArgumentException if {@code nodes} is neither all nodes nor named nodes
   */
  static OnPoint reaches(Targets nodes, String point) {
    return new OnPoint(nodes, point);
  }

  /**
   * A trigger that waits for a point inside a node.
   *
   * @param nodes all nodes, or named nodes
   * @param point the name of the point
   */
  record OnPoint(Targets nodes, String point) implements Trigger {

    /** Creates the trigger; see {@link Trigger#reaches}. */
    public OnPoint {
      requireFixed(nodes, "points");
    }

    @Override
    public String words() {
      return nodes.word() + " reaches " + Quotes.quoted(point);
    }
  }

  private static void requireFixed(Targets nodes, String events) {
    if (nodes != Targets.Share.ALL && !(nodes instanceof Targets.Named)) {
      throw new IllegalArgumentException(
          "a trigger on "
              + events
              + " must watch 'all' or a list of node names, but its target was "
              + nodes.word());
    }
  }

  /** Returns a trigger that fires as soon as the cluster has a leader. */
  static OnLeader leader() {
    return new OnLeader(false);
  }

  /** Returns a trigger that fires when leadership moves to a different node. */
  static OnLeader newLeader() {
    return new OnLeader(true);
  }

  /**
   * A trigger that counts client events in the history.
   *
   * @param count how many matching events must occur after the plan begins to wait
   * @param type the type of the events to count
   * @param f the function of the events to count, or {@code *} for any
   */
  record OnOps(long count, Op.Type type, String f) implements Trigger {

    /**
     * Validates the count.
     *
     * @throws IllegalArgumentException if {@code count} is not positive
     */
    public OnOps {
      if (count < 1) {
        throw new IllegalArgumentException("count must be positive, but was " + count);
      }
    }

    /** Returns whether the event counts towards this trigger. */
    public boolean matches(Op event) {
      return !event.isNemesis() && event.type() == type && (f.equals("*") || f.equals(event.f()));
    }

    @Override
    public String words() {
      return (count == 1 ? "" : count + " ")
          + type.name().toLowerCase(Locale.ROOT)
          + " "
          + Quotes.word(f);
    }
  }

  /**
   * A trigger that fires on a line in a node's log.
   *
   * @param nodes all nodes, or named nodes
   * @param pattern a regular expression, which may match anywhere in the line
   */
  record OnLog(Targets nodes, String pattern) implements Trigger {

    /**
     * Validates the nodes and the pattern.
     *
     * @throws IllegalArgumentException if {@code nodes} is neither all nodes nor named nodes, or
     *     the pattern is invalid
     */
    public OnLog {
      requireFixed(nodes, "log lines");
      var _ = Pattern.compile(pattern);
    }

    @Override
    public String words() {
      return nodes.word() + " logs " + Quotes.quoted(pattern);
    }
  }

  /**
   * A trigger that fires when there is a leader, or when the leader changes.
   *
   * @param anew whether the leader must differ from the previous one
   */
  record OnLeader(boolean anew) implements Trigger {
    @Override
    public String words() {
      return anew ? "the leader changes" : "there is a leader";
    }
  }
}
