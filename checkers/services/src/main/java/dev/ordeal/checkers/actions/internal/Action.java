package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One action, with all the attempts of its clients.
 *
 * @param id the id that Ordeal chose for the first action of the flow
 * @param outcome acknowledged if any attempt was, failed if all did, and otherwise indeterminate
 */
public record Action(Object id, Op.Type outcome, List<Attempt> attempts) {
  /**
   * One operation of a client.
   *
   * @param last its completion, or the invocation if it has none
   */
  public record Attempt(Op invocation, Op last) {
    /** Returns the attempt that begins with an invocation. */
    public static Attempt of(History history, Op invocation) {
      return new Attempt(invocation, history.completion(invocation).orElse(invocation));
    }

    /** Returns the name of the action. */
    public String kind() {
      return invocation.f();
    }

    /** Returns {@code ok}, {@code fail} or {@code info}. */
    public Op.Type outcome() {
      return last.type().completes() ? last.type() : Op.Type.INFO;
    }

    /** Returns the id in an acknowledgement, unless it only echoes the input. */
    public Optional<Object> generatedId() {
      return Optional.ofNullable(ResponseShape.unwrapped(last))
          .filter(id -> outcome() == Op.Type.OK && (id instanceof Long || id instanceof String))
          .filter(id -> !id.equals(invocation.value()));
    }

    /** Returns whether the server may have generated an id for it that the client did not get. */
    public boolean mayHaveUnknownId() {
      return ResponseShape.isOfRetry(last)
          || (generatedId().isEmpty() && last.cause() != FailureCause.NOT_SENT);
    }
  }

  static Action of(Object id, List<Attempt> attempts) {
    var outcomes = attempts.stream().map(Attempt::outcome).toList();
    Op.Type otherwise = outcomes.contains(Op.Type.INFO) ? Op.Type.INFO : Op.Type.FAIL;
    return new Action(id, outcomes.contains(Op.Type.OK) ? Op.Type.OK : otherwise, attempts);
  }

  /** Returns the first invocation. */
  public Op invocation() {
    return attempts.get(0).invocation;
  }

  /** Returns the first acknowledgement, or else the end of the last attempt. */
  public Op last() {
    for (Attempt attempt : attempts) {
      if (attempt.outcome() == Op.Type.OK) {
        return attempt.last;
      }
    }
    return attempts.get(attempts.size() - 1).last;
  }

  /** Returns the name of the action. */
  public String kind() {
    return invocation().f();
  }

  /** Returns the ops of the first attempt and of those that were acknowledged. */
  public Stream<Op> ops() {
    return attempts.stream()
        .filter(one -> one.invocation.equals(invocation()) || one.outcome() == Op.Type.OK)
        .flatMap(one -> Stream.of(one.invocation, one.last));
  }

  /** Returns the different ids that its responses had. */
  public List<Object> generatedIds() {
    return attempts.stream()
        .flatMap(one -> one.generatedId().stream())
        .map(ObservedIds::normalized)
        .distinct()
        .toList();
  }

  /** Returns the name and the input, such as {@code pay 17}. */
  public String title() {
    return kind() + " " + Notation.value(invocation().value());
  }
}
