package dev.ordeal.workloads;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A generator that frees a distributed lock whose holder may no longer exist. After an
 * indeterminate operation, a client process is retired and replaced by a new one, but it may still
 * hold the lock. If acquires keep failing although no live process holds the lock, this generator
 * sends a release on behalf of each retired process in turn. Each release is sent by the process
 * that replaced the retired one.
 *
 * @param turns the generator of all other operations
 * @param suspects the indeterminate operations of retired processes, in the order of release
 * @param holder the live process that holds the lock, or {@link #NONE}
 * @param misses the number of unsuccessful acquires since the last grant or release
 */
record OrphanReleases(Generator turns, List<Op> suspects, int holder, int misses)
    implements Generator {
  private static final int NONE = -1;
  private static final int MISSES = 4;

  /** A grant shows that no suspect holds the lock, but a recent request may still be in flight. */
  private static final int RECENT = 8;

  /** A former holder is the likeliest suspect, so a flood of timeouts must not displace it. */
  private static final Comparator<Op> HOLDER_FIRST =
      Comparator.comparing(OrphanReleases::isAcquire);

  /** Returns {@code turns} with these releases. A final phase continues from its history. */
  static Generator during(Generator turns) {
    return context -> {
      var state = new OrphanReleases(turns, List.of(), NONE, 0);
      for (Op op : Locks.earlierHistory(context)) {
        state = state.after(op);
      }
      return state.next(context);
    };
  }

  @Override
  public Next next(Context context) {
    if (holder == NONE && misses >= MISSES && !suspects.isEmpty()) {
      Op suspect = suspects.get(0);
      Optional<Op> release = bySuccessor(suspect, context);
      if (release.isPresent()) {
        var others = suspects.stream().skip(1).sorted(HOLDER_FIRST);
        var rotated = Stream.concat(others, Stream.of(suspect)).toList();
        return new Emit(release.get(), new OrphanReleases(turns, rotated, NONE, 0));
      }
    }
    return turns.next(context).withRest(this::with);
  }

  /** Only the successor may release, because a client may give both processes the same owner id. */
  static Optional<Op> bySuccessor(Op suspect, Context context) {
    int slot = suspect.process() % context.processes().concurrency();
    Op release = LockClient.nonHolderRelease(suspect.process(), suspect.value());
    return context.free().slots(slot, slot + 1).stream()
        .mapToObj(process -> release.withProcess(process).withTime(context.time()))
        .findFirst();
  }

  @Override
  public Generator update(Context context, Op event) {
    return after(event).with(turns.update(context, event));
  }

  private OrphanReleases after(Op event) {
    if (event.isNemesis() || !event.type().completes() || LockClient.isMarked(event)) {
      return this;
    }
    boolean isAcquire = isAcquire(event);
    if (event.type() == Op.Type.OK && isAcquire) {
      return new OrphanReleases(
          turns,
          suspects.stream().filter(OrphanReleases::isAcquire).limit(RECENT).toList(),
          event.process(),
          0);
    }
    boolean endsHold = event.process() == holder && event.type() != Op.Type.FAIL;
    boolean isMiss = isAcquire && holder == NONE && event.cause() != FailureCause.NOT_SENT;
    return new OrphanReleases(
        turns,
        event.type() == Op.Type.INFO ? suspecting(event) : suspects,
        endsHold ? NONE : holder,
        isMiss ? misses + 1 : misses);
  }

  /** The newest suspect is the next one, unless it is the turn of a former holder. */
  private List<Op> suspecting(Op indeterminate) {
    var more = new ArrayList<>(suspects);
    more.add(suspects.isEmpty() || isAcquire(suspects.get(0)) ? 0 : 1, indeterminate);
    return more;
  }

  private static boolean isAcquire(Op op) {
    return op.f().equals("acquire");
  }

  private OrphanReleases with(Generator rest) {
    return new OrphanReleases(rest, suspects, holder, misses);
  }
}
