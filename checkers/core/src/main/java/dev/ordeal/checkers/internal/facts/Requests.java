package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The table of the clients' requests, or a selection from it: by node, by function, or by a window
 * of the history. A request is identified by the position of its invocation. Immutable.
 */
public final class Requests {
  private final History history;
  private final ClientNodes nodes;
  private final int[] invocations;

  private Requests(History history, ClientNodes nodes, IntStream invocations) {
    this.history = history;
    this.nodes = nodes;
    this.invocations = invocations.toArray();
  }

  /** Returns all requests of a history, at the nodes that its final heal recorded. */
  public static Requests in(History history) {
    return in(history, ClientNodes.in(history));
  }

  /** Returns all requests of a history, at these nodes. */
  public static Requests in(History history, ClientNodes nodes) {
    return new Requests(history, nodes, history.invocations());
  }

  /** Returns the history. */
  public History history() {
    return history;
  }

  /** Returns the positions of the invocations, in order. */
  public IntStream invocations() {
    return IntStream.of(invocations);
  }

  /** Returns the positions of the completions, in the order of their invocations. */
  public IntStream completions() {
    return invocations().map(history::partner).filter(at -> at >= 0);
  }

  /** Returns the index of the node of the client's op at a position. */
  public int node(int at) {
    return nodes.indexOf(history.process(at));
  }

  /** Selects requests by the positions of their invocations. */
  public Requests where(IntPredicate isSelected) {
    return new Requests(history, nodes, invocations().filter(isSelected));
  }

  /** Selects the requests that are not observations. */
  public Requests load() {
    return where(at -> Observers.isLoad(history, at));
  }

  /** Selects the requests of a function. */
  public Requests of(String f) {
    return where(at -> history.f(at).equals(f));
  }

  /** Selects the requests to the node with an index. */
  public Requests to(int node) {
    return where(at -> node(at) == node);
  }

  /**
   * Selects the requests to some nodes. If clients use none of them, any request may depend on
   * them.
   */
  public Requests involving(Collection<String> names) {
    return Collections.disjoint(nodes.names(), names)
        ? this
        : where(at -> names.contains(nodes.names().get(node(at))));
  }

  /** Selects the requests that began after a position. */
  public Requests after(int position) {
    return where(at -> at > position);
  }

  /** Selects the requests that succeeded. */
  public Requests succeeded() {
    return where(at -> history.outcome(at) == Op.Type.OK);
  }

  /** Selects the requests that began after the last success. */
  public Requests sinceSuccess() {
    return after(lastCompletion(at -> history.type(at) == Op.Type.OK));
  }

  /** Groups the requests by a key of their invocations, in the order of first use. */
  public <K> Map<K, Requests> by(IntFunction<K> key) {
    var groups = new LinkedHashMap<K, IntStream.Builder>();
    invocations()
        .forEach(at -> groups.computeIfAbsent(key.apply(at), any -> IntStream.builder()).add(at));
    var rows = new LinkedHashMap<K, Requests>();
    groups.forEach((name, group) -> rows.put(name, new Requests(history, nodes, group.build())));
    return rows;
  }

  /** Returns the number of requests. */
  public int size() {
    return invocations.length;
  }

  /** Returns whether there is no request. */
  public boolean isEmpty() {
    return size() == 0;
  }

  /** Returns whether any request succeeded. */
  public boolean hasSuccess() {
    return completions().anyMatch(at -> history.type(at) == Op.Type.OK);
  }

  /** Returns whether any request did not succeed. */
  public boolean hasFailure() {
    return succeeded().size() < size();
  }

  /** Returns when the last successful request began, in nanoseconds, or 0. */
  public long lastSuccessBegan() {
    return hasSuccess() ? history.time(succeeded().last()) : 0;
  }

  /** Returns the position of the last completion that passes a test, or -1. */
  public int lastCompletion(IntPredicate test) {
    return completions().filter(test).max().orElse(-1);
  }

  /** Returns the position of the last response, which may be an error or a rejection, or -1. */
  public int lastResponse() {
    return lastCompletion(at -> history.type(at) == Op.Type.OK || failure(at).isResponse());
  }

  /** Returns whether at least half of these unsuccessful requests were rejected. */
  public boolean isRejecting() {
    // The time before the first response belongs to the restart.
    var causes =
        invocations().mapToObj(this::failure).dropWhile(cause -> !cause.isResponse()).toList();
    return !causes.isEmpty()
        && Collections.frequency(causes, FailureCause.REJECTED)
            >= Thresholds.REJECTING_SHARE * causes.size();
  }

  private FailureCause failure(int at) {
    return Objects.requireNonNullElse(history.cause(end(at)), FailureCause.NO_RESPONSE);
  }

  /** Returns the position of a request's completion, or of its invocation if it is pending. */
  public int end(int at) {
    return Math.max(at, history.partner(at));
  }

  /** Returns the position of the first invocation. There must be one. */
  public int first() {
    return invocations[0];
  }

  /** Returns the position of the last invocation. There must be one. */
  public int last() {
    return invocations[size() - 1];
  }

  /** Returns when the first request began, in nanoseconds. There must be one. */
  public long began() {
    return history.time(first());
  }

  /** Returns when all requests had ended. A pending one lasts as long as the history. */
  public long ended() {
    return history.time(
        invocations()
            .map(at -> history.partner(at) < 0 ? history.size() - 1 : end(at))
            .max()
            .orElseThrow());
  }

  /** Returns the longest time from the end of a request to the beginning of the next. */
  public long longestPause() {
    return IntStream.range(1, size())
        .mapToLong(i -> history.time(invocations[i]) - history.time(end(invocations[i - 1])))
        .max()
        .orElse(0);
  }

  /** Returns the errors of the requests. */
  public List<Object> errors() {
    return completions().boxed().flatMap(at -> Stream.ofNullable(history.get(at).error())).toList();
  }

  /** Returns a phrase such as {@code 9 attempts from 2.000s to 9.950s; the last error was: 500}. */
  public String summary() {
    if (isEmpty()) {
      return "0 attempts";
    }
    String attempts =
        "%d %s from %s to %s"
            .formatted(
                size(),
                size() == 1 ? "attempt" : "attempts",
                Notation.moment(began()),
                Notation.moment(ended()));
    String pending = history.partner(last()) < 0 ? ", of which the last is still pending" : "";
    // Errors often contain ids, so none of them is the most frequent.
    var error =
        errors().stream()
            .reduce((earlier, later) -> later)
            .map(one -> "; the last error was: " + one.toString().replaceAll("[.\\s]+$", ""));
    return attempts + pending + error.orElse("");
  }
}
