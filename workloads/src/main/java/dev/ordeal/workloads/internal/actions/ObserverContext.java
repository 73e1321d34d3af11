package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one observer knows about its run. It is bound to the observer's thread, so that it passes
 * through users' lambdas.
 */
public final class ObserverContext {
  private static final ThreadLocal<ObserverContext> CURRENT = new ThreadLocal<>();

  private final Declaration observer;

  /** Empty for an invariant. */
  private final String flow;

  private final IssuedIds issued;
  private final Set<String> openEnded;
  private final Map<Object, Object> memory = new ConcurrentHashMap<>();
  private final AtomicLong responses = new AtomicLong();
  private volatile boolean followsFault;
  private volatile long time;

  ObserverContext(Declaration observer, String flow, IssuedIds issued, Set<String> openEnded) {
    this.openEnded = openEnded;
    this.observer = observer;
    this.flow = flow;
    this.issued = issued;
  }

  /**
   * Returns the context of this thread. Outside a run, it is that of an invariant before any
   * action.
   */
  public static ObserverContext current() {
    return Objects.requireNonNullElseGet(
        CURRENT.get(),
        () ->
            new ObserverContext(
                new Declaration("", Rule.EVENTUALLY, ""),
                "",
                new IssuedIds(Flows.NONE),
                new HashSet<>()));
  }

  <T> T run(long now, Callable<T> read) throws Exception {
    time = now;
    CURRENT.set(this);
    try {
      return read.call();
    } finally {
      CURRENT.remove();
    }
  }

  IssuedIds issued() {
    return issued;
  }

  /**
   * Returns the ids by which the server knows the entities of the observer's flow, or of all flows.
   *
   * @throws IllegalStateException outside a run
   */
  public List<Object> ids() {
    if (observer.name().isEmpty()) {
      throw new IllegalStateException(
          "${id} needs the ids of a run: let Actions call the observer, on its own thread");
    }
    return issued.keys(name -> flow.isEmpty() || flow.equals(name));
  }

  /**
   * Returns whether the run is inconclusive if this observer never returns the row of an action.
   */
  public boolean mustShowRows() {
    return !observesOffences() && observer.rule() != Rule.COMPENSATION;
  }

  /**
   * Returns whether this observes the entities whose ids the responses have, so that no consumer
   * can have stalled.
   */
  public boolean observesIdentities() {
    return observer.rule() == Rule.IDENTITY;
  }

  /** Returns when the observation began, in nanoseconds of the run. */
  public long time() {
    return time;
  }

  /** Records that a list does not announce its end. */
  public void noteOpenEnd() {
    openEnded.add(observer.name());
  }

  void onFault() {
    followsFault = true;
  }

  /** Returns whether the run has had a fault. */
  public boolean followsFault() {
    return followsFault;
  }

  /** Returns whether no rows mean that an invariant holds. */
  public boolean observesOffences() {
    return observer.rule() == Rule.ALWAYS || observer.rule() == Rule.EVENTUALLY;
  }

  /** Returns how many acknowledged requests may have this observer's rows. */
  public int acknowledged() {
    return issued.acknowledged(kind());
  }

  private String kind() {
    return observer.rule() == Rule.CONTENT
        ? flow
        : observer.rule().isRequired() ? observer.subject() : "";
  }

  /**
   * Returns whether rows lack the entity of a request after the first so many {@link #acknowledged}
   * ones.
   */
  public boolean lacksLaterThan(int acknowledged, List<?> rows) {
    var ids =
        rows.stream()
            .flatMap(
                row ->
                    Stream.concat(
                        Stream.of(ObservedIds.normalized(ObservedRows.cell(row, 0))),
                        ObservedIds.numbersIn(row)))
            .collect(Collectors.toSet());
    return issued.isAnyMissing(kind(), acknowledged, ids);
  }

  /**
   * Returns whether clients have requested the delete of each id that only the earlier of two
   * results has.
   */
  public boolean areDeleted(Set<Object> earlier, Set<Object> later) {
    return earlier.stream().allMatch(id -> later.contains(id) || issued.mayBeDeleted(id));
  }

  /** Returns a value that lasts for the run, and creates it on first use. */
  public <T> T remembered(Object key, Class<T> type, Supplier<T> first) {
    return type.cast(memory.computeIfAbsent(List.of(key, type), any -> first.get()));
  }

  /**
   * Records a response to one of several requests, which extends the timeout of the observation.
   */
  public void progress() {
    responses.incrementAndGet();
  }

  long responses() {
    return responses.get();
  }

  /** Returns the words of the SQL queries that this observer has run. Its source adds them. */
  public Set<String> queried() {
    return remembered(
            Queried.class, Queried.class, () -> new Queried(ConcurrentHashMap.newKeySet()))
        .words;
  }

  private record Queried(Set<String> words) {}
}
