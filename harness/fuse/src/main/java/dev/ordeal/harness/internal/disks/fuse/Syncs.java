package dev.ordeal.harness.internal.disks.fuse;

import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The fsync requests that the FUSE server has not replied to yet, because a disk fault may delay
 * them. If the calling process is being killed, its request ends immediately. Otherwise the kernel
 * would not let that process exit until the fsync completed.
 */
final class Syncs {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(20);
  private static final long SIGKILL_BIT = 1L << 8;

  private final Volumes volumes;
  private final Callback callback;
  private final Map<Long, Sync> pending = new HashMap<>();
  private final ScheduledExecutorService timer;

  /** Replies to a request. The error is null on success. */
  interface Callback {
    void give(long unique, Reply reply, @Nullable Errno error);
  }

  private record Sync(long unique, int pid, Inode inode, long upTo, Reply reply) {}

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
    var sync = new Sync(request.unique(), request.pid(), inode, volume.mark(), reply);
    var delay = volume.faults().syncDelay();
    pending.put(sync.unique(), sync);
    if (delay.isZero()) {
      end(sync);
    } else {
      volume.counts().slowed();
      timer.schedule(() -> endLater(sync, delay), delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /** The delay may have grown while the sync waited. */
  private void endLater(Sync sync, Duration waited) {
    synchronized (volumes) {
      Duration delay = sync.inode().volume().faults().syncDelay();
      if (delay.compareTo(waited) > 0 && pending.containsKey(sync.unique())) {
        timer.schedule(
            () -> endLater(sync, delay), delay.minus(waited).toNanos(), TimeUnit.NANOSECONDS);
      } else {
        end(sync);
      }
    }
  }

  private void end(Sync sync) {
    if (pending.remove(sync.unique()) == null) {
      return;
    }
    try {
      sync.inode().volume().sync(sync.inode(), sync.upTo());
      callback.give(sync.unique(), sync.reply(), null);
    } catch (FileSystemException failure) {
      callback.give(sync.unique(), sync.reply(), failure.errno());
    }
  }

  /** Completes the syncs in flight on a volume, after its delay was shortened or healed. */
  void endAll(Volume volume) {
    for (Sync sync : List.copyOf(pending.values())) {
      if (sync.inode().volume() == volume) {
        end(sync);
      }
    }
  }

  /** Fails the syncs in flight on a volume that has lost power. */
  void dropAll(Volume volume) {
    for (Sync sync : List.copyOf(pending.values())) {
      if (sync.inode().volume() == volume) {
        drop(sync, Errno.EIO);
      }
    }
  }

  private void drop(Sync sync, Errno errno) {
    if (pending.remove(sync.unique()) != null) {
      callback.give(sync.unique(), sync.reply(), errno);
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
      timer.schedule(() -> interruptLater(unique), LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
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
