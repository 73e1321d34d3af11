package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides whether a lock's holder caused the rejections of other clients. If a node still rejects
 * them after the release, its earlier rejections may have had another cause, such as a grace period
 * after a restart. All operations are given by their positions.
 */
final class Rejections {
  /** What caused the rejections during a hold. */
  enum Cause {
    /** The holder: the release ended them at some node. */
    HOLDER,
    /** Unknown: they continued after an indeterminate operation that may have orphaned the lock. */
    ORPHAN,
    /** Something else: they continued while the lock was free. */
    OTHER
  }

  private final History history;
  private final ClientNodes nodes;

  /** Reads a history in which the releases of non-holders have their recorded results. */
  Rejections(History history) {
    this.history = history;
    this.nodes = ClientNodes.in(history);
  }

  /** Returns whether an event is the rejection of an acquire. */
  boolean contains(int at) {
    return isAcquire(at) && history.get(at).cause() == FailureCause.REJECTED;
  }

  /** Returns the cause of some rejections, given the invocation of the release that follows. */
  Cause causeOf(List<Integer> earlier, int release) {
    int grant = grantAfter(release);
    Optional<Integer> success = success(release, grant);
    int freed = success.orElse(history.partner(release));
    var later =
        IntStream.range(release, grant < history.size() ? history.partner(grant) : grant)
            .filter(at -> contains(at) && history.partner(at) > freed)
            .boxed()
            .toList();
    var stillRejecting = later.stream().map(this::nodeOf).collect(Collectors.toSet());
    if (!earlier.stream().map(this::nodeOf).allMatch(stillRejecting::contains)) {
      return Cause.HOLDER;
    }
    boolean mayBeOrphaned =
        success.isEmpty()
            || IntStream.range(release, grant)
                .filter(at -> isAcquire(at) && history.type(at) == Type.INFO)
                .anyMatch(at -> history.partner(at) < later.get(0));
    return mayBeOrphaned ? Cause.ORPHAN : Cause.OTHER;
  }

  /** Returns the successful completion of a release, or of a later one on its behalf. */
  private Optional<Integer> success(int release, int nextGrant) {
    Long holder = (long) history.process(release);
    return IntStream.range(release, nextGrant)
        .filter(at -> history.type(at) == Type.INVOKE && (at == release || isFor(holder, at)))
        .mapToObj(history::partner)
        .filter(at -> at > release && history.type(at) == Type.OK)
        .findFirst();
  }

  private boolean isFor(Long holder, int invocation) {
    return history.get(invocation).value() instanceof Map<?, ?> input
        && holder.equals(input.get(Lease.NON_HOLDER));
  }

  /** Returns the position of the next grant, or the history's size. */
  private int grantAfter(int release) {
    int at = release;
    while (at < history.size() && !(isAcquire(at) && history.type(at) == Type.OK)) {
      Budget.spend(1);
      at++;
    }
    return at;
  }

  private boolean isAcquire(int at) {
    return history.f(at).equals("acquire");
  }

  private int nodeOf(int at) {
    return nodes.indexOf(history.process(at));
  }
}
