package dev.ordeal.checkers.internal.finalstate;

import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Selects the reads that show the final state of a system.
 *
 * <p>A read is <em>final</em> if it began after the final heal. In a history without a final heal,
 * a read is final if no fault is active, and it began after both the last fault and the last
 * acknowledged update.
 *
 * <p>A replica may still be catching up during early final reads, and may lose data after them. So
 * for each object only the last final read of each node counts. These are called the
 * <em>deciding</em> reads.
 *
 * <p>If the history does not record which node each process used, the very last read of the object
 * is deciding. So is the last read of each process that did not crash and was still reading in the
 * second half of the period of the object's final reads. Without a final heal, so are the reads of
 * a closing round in which each process reads once, as in Jepsen. If another process's last read is
 * incomplete, its node may never have caught up. Complete reads then decide only if the test paused
 * before them.
 *
 * <p>Without a final heal, an incomplete read is <em>early</em>, and decides nothing, if the test
 * then paused for longer than the system had had to catch up, and its last read did not succeed.
 */
public final class FinalReads {
  private final History history;
  private final OptionalInt heal;
  private final Optional<FinalWindow> recorded;
  private final boolean isFaultFree;
  private final long lastUpdate;
  private final Set<Integer> crashed = new HashSet<>();
  private int lastFault = -1;

  /** When the first client operation after the last fault began. */
  private long start;

  /** The deciding reads of one object. */
  public final class Deciding<R> {
    private final List<R> reads;

    /** Why an incomplete read leaves the state open, or an empty text. */
    private final String doubt;

    private Deciding(List<R> reads, String doubt) {
      this.reads = reads;
      this.doubt = doubt;
    }

    /** Returns the reads in the order of their invocations; empty if no read is conclusive. */
    public List<R> reads() {
      return reads;
    }

    /** Returns whether an incomplete read was not repeated in time. */
    public boolean isOutdated() {
      return !doubt.isEmpty();
    }

    /** Returns why there are no reads; the parameters are as for {@link FinalReads#undecided}. */
    public Verdict undecided(String question, String missing) {
      return isOutdated() && !isSlow()
          ? Verdict.unknown(
              Gap.Cause.FINAL_STATE_UNKNOWN, "cannot decide " + question + ": " + doubt)
          : FinalReads.this.undecided(question, missing);
    }
  }

  /**
   * Finds the final phase of a history.
   *
   * @param lastUpdate when the last update was acknowledged, in nanoseconds; used only if the
   *     history has no final heal
   */
  public FinalReads(History history, long lastUpdate) {
    this.history = history;
    this.lastUpdate = lastUpdate;
    heal = EndPhase.begin(history);
    recorded = FinalWindow.in(history);
    isFaultFree = EndPhase.isCalm(history);
    for (int at = 0; at < history.size(); at++) {
      if (history.process(at) == Op.NEMESIS) {
        // A check between faults begins with a mark, and earlier reads had no time to catch up.
        if (!EventCodec.isMark(history.f(at)) || at == heal.orElse(-1)) {
          lastFault = at;
          start = Long.MAX_VALUE;
        }
      } else if (history.type(at) == Op.Type.INVOKE) {
        start = Math.min(start, history.time(at));
      } else if (history.type(at) == Op.Type.INFO) {
        crashed.add(history.process(at));
      }
    }
  }

  /** Returns whether the operation that this invocation begins is a final one. */
  public boolean isFinal(Op invocation) {
    return invocation.index() > lastFault
        && (heal.isPresent() || isFaultFree && invocation.time() > lastUpdate);
  }

  /** Returns the node that a process uses, or the process if the history names no nodes. */
  public String reader(int process) {
    return new ClientNodes(nodes()).nodeOf(process).orElse("p" + process);
  }

  /** Returns the node that served an operation, for a message; by default its {@link #reader}. */
  public String server(Op invocation) {
    int end = history.partner(invocation.index());
    return (end < 0 ? Optional.<String>empty() : history.get(end).server())
        .orElseGet(() -> reader(invocation.process()));
  }

  /** Returns whether the history says which node each process uses. */
  public boolean namesNodes() {
    return !nodes().isEmpty();
  }

  /** Returns the nodes that clients use; none if the history does not name them. */
  public List<String> nodes() {
    return recorded.map(window -> window.settings().nodes()).orElse(List.of());
  }

  /**
   * Returns the deciding reads of one object.
   *
   * <p>One address may stand for several replicas, and the last read may happen to reach a good
   * one. So if a node returned a complete state, and later an incomplete one at the end of the
   * recovery time, the incomplete read is the deciding one for that node.
   *
   * @param reads the successful reads of the object, final or not
   * @param invocation returns the invocation of a read
   * @param isComplete whether a read shows every acknowledged update
   */
  public <R> Deciding<R> deciding(
      List<R> reads, Function<R, Op> invocation, Predicate<R> isComplete) {
    Comparator<R> order = Comparator.comparingInt(read -> invocation.apply(read).index());
    var finals = reads.stream().filter(read -> isFinal(invocation.apply(read))).sorted(order);
    var byReader = new LinkedHashMap<String, List<R>>();
    var all = finals.toList();
    for (R read : all) {
      String reader = reader(invocation.apply(read).process());
      byReader.computeIfAbsent(reader, any -> new ArrayList<>()).add(read);
    }
    var deciding = new ArrayList<R>();
    Op unrepeated = null;
    int round =
        heal.isPresent() ? history.size() : closingRound(all.stream().map(invocation).toList());
    for (List<R> own : byReader.values()) {
      R last = own.get(own.size() - 1);
      if (namesNodes()
          || invocation.apply(last).index() >= round
          || isCurrent(
              invocation.apply(last),
              invocation.apply(all.get(0)),
              invocation.apply(all.get(all.size() - 1)))) {
        deciding.add(regression(own, invocation, isComplete).orElse(last));
      } else if (!isComplete.test(last)
          && !crashed.contains(invocation.apply(last).process())
          && mayBeFinal(invocation.apply(last), invocation.apply(all.get(all.size() - 1)))) {
        unrepeated = invocation.apply(last);
      }
    }
    if (unrepeated != null && deciding.stream().allMatch(isComplete)) {
      return new Deciding<>(
          List.of(),
          "the last read of p%d, %s, was incomplete; let each process read again at the end"
              .formatted(unrepeated.process(), when(unrepeated)));
    }
    Predicate<R> isEarly =
        read -> heal.isEmpty() && !isComplete.test(read) && isSuperseded(invocation.apply(read));
    boolean hadEarlyRead = deciding.removeIf(isEarly);
    if (hadEarlyRead && deciding.stream().allMatch(isComplete)) {
      return new Deciding<>(
          List.of(), "an early read was incomplete, and the final ones did not succeed");
    }
    deciding.sort(order);
    return withoutOutdated(deciding, invocation, isComplete);
  }

  /**
   * If the recovery time ran out before an incomplete read was repeated, the node may have caught
   * up since. Then only a recent incomplete read of another node decides anything.
   */
  private <R> Deciding<R> withoutOutdated(
      List<R> deciding, Function<R, Op> invocation, Predicate<R> isComplete) {
    if (!isSlow() && !isAtDeadline(history.time(history.size() - 1))) {
      return new Deciding<>(deciding, "");
    }
    long margin = stability().toNanos();
    var current =
        deciding.stream()
            .filter(read ->
                isAtDeadline(invocation.apply(read).time() + margin) || isComplete.test(read))
            .toList();
    boolean isOutdated = current.size() < deciding.size() && current.stream().allMatch(isComplete);
    return isOutdated
        ? new Deciding<>(
            List.of(),
            "the recovery time ended before an incomplete read was repeated; raise Trial.recovery")
        : new Deciding<>(current, "");
  }

  private <R> Optional<R> regression(
      List<R> own, Function<R, Op> invocation, Predicate<R> isComplete) {
    for (int at = own.size() - 1; at > 0 && isAtDeadline(invocation.apply(own.get(at))); at--) {
      if (!isComplete.test(own.get(at))) {
        boolean wasComplete = own.subList(0, at).stream().anyMatch(isComplete);
        return wasComplete ? Optional.of(own.get(at)) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the position at which the last reads of different processes begin, if they overlap or
   * follow a pause that is longer than they take together.
   */
  private int closingRound(List<Op> reads) {
    var readers = new HashSet<Integer>();
    int round = history.size();
    for (int at = reads.size() - 1; at >= 0 && readers.add(reads.get(at).process()); at--) {
      Op read = reads.get(at);
      long pause = read.time() - history.time(Math.max(0, read.index() - 1));
      long length = reads.get(reads.size() - 1).time() - read.time();
      if (readers.size() == 1 || history.partner(read.index()) > round || pause > length) {
        round = read.index();
      }
    }
    return round;
  }

  /**
   * Returns whether a read may belong to the same phase as the last one. It does not if a pause
   * between them is longer than the time that its node had to catch up.
   */
  private boolean mayBeFinal(Op read, Op last) {
    int end = history.partner(read.index());
    long waited =
        history.time(end)
            - Math.max(heal.isPresent() ? 0 : lastUpdate, history.time(Math.max(0, lastFault)));
    return IntStream.range(end, last.index())
        .noneMatch(at ->
            history.type(at + 1) == Op.Type.INVOKE
                && history.time(at + 1) - history.time(at) > waited);
  }

  /** Returns whether the test paused after a read, and its last read did not succeed. */
  private boolean isSuperseded(Op read) {
    return history
        .last(Op.Type.INVOKE, read.f())
        .filter(last -> history.outcome(last.index()) != Op.Type.OK && !mayBeFinal(read, last))
        .isPresent();
  }

  private boolean isCurrent(Op read, Op first, Op last) {
    return read.index() == last.index()
        || !crashed.contains(read.process())
            && read.time() - first.time() > last.time() - read.time();
  }

  /**
   * Returns whether an operation began after the recovery time, or within one {@linkplain
   * #stability stability period} before its end. Returns false if the history has no recovery time.
   */
  public boolean isAtDeadline(Op invocation) {
    return isAtDeadline(invocation.time());
  }

  private boolean isAtDeadline(long time) {
    return recorded.isPresent() && !isSlow() && time >= recorded.get().closing();
  }

  /**
   * Returns whether the final phase ended at its cap, so that an incomplete state proves nothing.
   */
  public boolean isSlow() {
    return recorded.isPresent() && recorded.get().isSlow();
  }

  /** Returns when the first client operation after the last fault began, in nanoseconds. */
  public long start() {
    return start;
  }

  /** Returns {@link FinalWindow#stability}; zero if the history has no recovery time. */
  public Duration stability() {
    return recorded.map(window -> window.settings().stability()).orElse(Duration.ZERO);
  }

  /** Returns when a final read began, for a message: {@code 19.950s after the final heal}. */
  public String when(Op invocation) {
    return heal.isPresent()
        ? Notation.moment(invocation.time() - history.time(heal.getAsInt()))
            + " after the final heal"
        : "at " + Notation.moment(invocation.time());
  }

  /**
   * Returns the inconclusive verdict for a history that lacks final reads.
   *
   * @param question what is left open, such as {@code whether an increment is lost}
   * @param missing what would have decided it, such as {@code read succeeded}
   */
  public Verdict undecided(String question, String missing) {
    if (isSlow()) {
      return Verdict.unknown(
          Gap.Cause.STILL_RECOVERING,
          "cannot decide %s: the system was still catching up".formatted(question));
    }
    if (heal.isEmpty() && !isFaultFree) {
      return EndPhase.untold(question);
    }
    String after =
        heal.isPresent()
            ? "the final heal"
            : lastFault >= 0 ? "the last update and the last fault" : "the last update";
    String fix = recorded.isPresent() ? "; if the system is slow, raise Trial.recovery" : "";
    return Verdict.unknown(
        Gap.Cause.FINAL_STATE_UNKNOWN,
        "cannot decide %s: no %s after %s%s".formatted(question, missing, after, fix));
  }
}
