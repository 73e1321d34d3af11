package dev.ordeal.harness.internal.disks.fuse;

import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The fsync requests that the FUSE server has not replied to yet, because a disk fault may delay
 * them, and the changes of names that are held like them. If the calling process is being killed,
 * its request ends immediately. Otherwise the kernel would not let that process exit until the
 * fsync completed.
 */
final class Syncs {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(20);
  private static final long SIGKILL_BIT = 1L << 8;

  private final Volumes volumes;
  private final Callback callback;
  private final Map<Long, Pending> pending = new HashMap<>();

  /** The descriptions of the pending requests that wait for {@link #pass}, oldest first. */
  private final Map<Pending, String> held = new LinkedHashMap<>();

  private final ScheduledExecutorService timer;

  /** Replies to a request. The error is null on success. */
  interface Callback {
    void give(long unique, Reply reply, @Nullable Errno error);
  }

  private record Pending(long unique, int pid, Volume volume, Runnable execution) {}

  /** Creates an instance that passes the result of each sync to {@code callback}. */
  Syncs(Volumes volumes, ScheduledExecutorService timer, Callback callback) {
    this.volumes = volumes;
    this.timer = timer;
    this.callback = callback;
  }

  /**
   * Begins a sync of all changes so far. Callers of this class must hold the volumes' lock.
   *
   * @param reply the reply to send on success
   */
  void begin(Request request, Inode inode, Reply reply) {
    var volume = inode.volume();
    long unique = request.unique();
    long upTo = volume.mark();
    var sync = new Pending(unique, request.pid(), volume, () -> sync(unique, inode, upTo, reply));
    var delay = volume.faults().syncDelay();
    pending.put(unique, sync);
    if (delay.isZero()) {
      end(sync);
    } else {
      volume.counts().slowed();
      var _ =
          timer.schedule(() -> endLater(sync, inode, delay), delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /** The delay may have grown while the sync waited. */
  private void endLater(Pending sync, Inode inode, Duration waited) {
    synchronized (volumes) {
      if (!pending.containsKey(sync.unique())) {
        return;
      }
      Faults faults = sync.volume().faults();
      Duration delay = faults.syncDelay();
      if (delay.compareTo(waited) > 0) {
        var _ =
            timer.schedule(
                () -> endLater(sync, inode, delay),
                delay.minus(waited).toNanos(),
                TimeUnit.NANOSECONDS);
      } else if (faults.holds(sync.pid(), true)) {
        held.put(sync, "sync " + sync.volume().path(inode).orElse("a deleted file"));
      } else {
        end(sync);
      }
    }
  }

  private void sync(long unique, Inode inode, long upTo, Reply reply) {
    try {
      inode.volume().sync(inode, upTo);
      callback.give(unique, reply, null);
    } catch (FileSystemException failure) {
      callback.give(unique, reply, failure.errno());
    }
  }

  /**
   * Lets a request wait until it is passed.
   *
   * @param execution executes the request, and replies to it
   */
  void hold(Request request, Volume volume, String description, Runnable execution) {
    var change = new Pending(request.unique(), request.pid(), volume, execution);
    pending.put(change.unique(), change);
    held.put(change, description);
  }

  /** Describes the oldest held request of a volume in one line, which is empty if there is none. */
  String waiting(Volume volume) {
    return oldestHeld(volume).map(held::get).orElse("").replaceAll("\\P{Print}", "?");
  }

  /** Executes the oldest held request of a volume. */
  void pass(Volume volume) {
    oldestHeld(volume).ifPresent(this::end);
  }

  private Optional<Pending> oldestHeld(Volume volume) {
    return held.keySet().stream().filter(one -> one.volume() == volume).findFirst();
  }

  private boolean remove(Pending request) {
    held.remove(request);
    return pending.remove(request.unique()) != null;
  }

  private void end(Pending request) {
    if (remove(request)) {
      request.execution().run();
    }
  }

  /** Completes the requests in flight on a volume, after its delay was shortened or healed. */
  void endAll(Volume volume) {
    of(volume).forEach(this::end);
  }

  /** Fails the requests in flight on a volume that has lost power. */
  void dropAll(Volume volume) {
    of(volume).forEach(request -> drop(request, Errno.EIO));
  }

  private List<Pending> of(Volume volume) {
    return pending.values().stream().filter(one -> one.volume() == volume).toList();
  }

  private void drop(Pending request, Errno errno) {
    if (remove(request)) {
      callback.give(request.unique(), Reply.ofBytes(0), errno);
    }
  }

  /** Handles a signal to a process that waits for a sync. Only SIGKILL ends the wait. */
  void interrupt(long unique) {
    var sync = pending.get(unique);
    if (sync == null) {
      return;
    }
    if (isBeingKilled(sync.pid())) {
      drop(sync, Errno.EINTR);
    } else {
      // The kernel reports only the first signal, so poll for a later SIGKILL.
      var _ =
          timer.schedule(
              () -> interruptLater(unique), LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void interruptLater(long unique) {
    synchronized (volumes) {
      interrupt(unique);
    }
  }

  /** Returns whether a SIGKILL is pending for a thread or its process. */
  private static boolean isBeingKilled(int thread) {
    try {
      for (String line : Files.readAllLines(Proc.LOCAL.of(thread).resolve("status"))) {
        if (line.startsWith("SigPnd:") || line.startsWith("ShdPnd:")) {
          long signals = Long.parseUnsignedLong(line.substring(7).strip(), 16);
          if ((signals & SIGKILL_BIT) != 0) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException gone) {
      return true;
    }
  }
}
