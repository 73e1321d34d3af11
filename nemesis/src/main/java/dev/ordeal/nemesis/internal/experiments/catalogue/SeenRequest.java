package dev.ordeal.nemesis.internal.experiments.catalogue;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * A kind of request from one service to another.
 *
 * @param period the mean time between two of them
 */
public record SeenRequest(
    String from, String to, String name, Role role, boolean hasResponse, Duration period) {
  private static final Duration LEAST_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration LEAST_WAIT = Duration.ofMillis(250);
  private static final int PERIODS = 8;

  /** Returns whether it may make a lasting change. */
  boolean isDurable() {
    return role == Role.COMMIT || role == Role.OPAQUE;
  }

  /** Returns how long an experiment waits for it. */
  public Duration timeout() {
    return Collections.max(List.of(LEAST_TIMEOUT, period.multipliedBy(PERIODS)));
  }

  Shape link() {
    return Shape.link(from, to);
  }

  Fault hold() {
    return Fault.holdRequests(link()).atRequest(name);
  }

  Fault hold(boolean isResponse) {
    return isResponse ? Fault.holdResponses(link()).atRequest(name) : hold();
  }

  /** Returns the requests of this kind that some of the sender's nodes send. */
  public SeenRequest sentBy(String nodes) {
    return new SeenRequest(nodes, to, name, role, hasResponse, period);
  }

  /** Returns how long it is worth waiting for, if an experiment can do without it. */
  public Duration usualWait() {
    Duration wait = period.multipliedBy(PERIODS);
    return Collections.min(
        List.of(Instruction.BRIEFLY, Collections.max(List.of(LEAST_WAIT, wait))));
  }

  /** Returns its name in an experiment of its sender. */
  String withReceiver() {
    return name + " to " + to;
  }

  /** Returns whether an experiment waits for it. */
  public boolean isEventOf(Procedure one) {
    return one.target().equals(from)
        ? one.event().equals(withReceiver())
        : one.target().equals(new Link(from, to).name()) && one.event().equals(name);
  }
}
