package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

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
  private final Map<Object, Object> memory = new ConcurrentHashMap<>();
  private final AtomicLong responses = new AtomicLong();

  /** Why an absence in the running observation proves nothing. It is empty if it does. */
  private final ThreadLocal<Optional<String>> doubt = ThreadLocal.withInitial(Optional::empty);

  private volatile boolean mayBeCutOff;
  private volatile boolean followsFault;

  ObserverContext(Declaration observer, String flow, IssuedIds issued) {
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
                new Declaration("", Rule.EVENTUALLY, ""), "", new IssuedIds(Flows.NONE)));
  }

  /**
   * Runs an observation. If one of its lists may be cut off, the checker decides about a required
   * effect, because that may have stalled. An offending item counts in any case, and an optional
   * effect and a job are calibrated by their rows.
   *
   * @throws IllegalStateException if any other result depends on such a list
   */
  List<?> run(Callable<List<?>> read) throws Exception {
    CURRENT.set(this);
    try {
      List<?> rows = read.call();
      Rule rule = observer.rule();
      mayBeCutOff = doubt.get().isPresent() && rule.isRequired();
      boolean isUsable =
          rule.isRequired()
              || rule == Rule.AT_MOST_ONCE
              || rule == Rule.RECURRENCE
              || (observesOffences() && !rows.isEmpty());
      if (doubt.get().isPresent() && !isUsable) {
        throw new IllegalStateException(doubt.get().get());
      }
      return rows;
    } finally {
      doubt.remove();
      CURRENT.remove();
    }
  }

  /** Records why an absence in the running observation proves nothing, and how to fix that. */
  public void doubt(String why) {
    doubt.set(Optional.of(why));
  }

  /** Returns whether a limit may have cut off the latest result of a required effect. */
  boolean mayBeCutOff() {
    return mayBeCutOff;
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

  void onFault() {
    followsFault = true;
  }

  /** Returns whether the run has had a fault. */
  public boolean followsFault() {
    return followsFault;
  }

  /** Returns whether every acknowledged action must have this observer's effect. */
  public boolean observesRequiredEffect() {
    return observer.rule().isRequired();
  }

  /** Returns whether no rows mean that an invariant holds. */
  public boolean observesOffences() {
    return observer.rule() == Rule.ALWAYS || observer.rule() == Rule.EVENTUALLY;
  }

  /**
   * Returns, for each kind, the actions that are acknowledged by now and may have this observer's
   * rows. The supplier leaves out the entities whose delete has been requested when it is called.
   */
  public Supplier<List<List<Acknowledged>>> acknowledged() {
    return issued.acknowledged(kind ->
        observer.rule() == Rule.CONTENT
            ? kind.equals(flow)
            : !observer.rule().isRequired() || kind.equals(observer.subject()));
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
