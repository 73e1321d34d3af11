package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.results.internal.environment.Daemons;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * The interpreter's thread pool for tasks that may block. It wakes as few threads as possible,
 * because waking a thread costs more than running a short task.
 *
 * <p>As in Go's scheduler, no thread is woken while another one is already looking for work. When
 * that thread takes a task and more tasks remain in the queue, it wakes one more thread. A blocked
 * thread therefore never delays a task, and a few threads suffice for all short tasks. There are
 * never more threads than concurrent tasks.
 */
final class Workers {
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger searching = new AtomicInteger();
  private final ConcurrentLinkedDeque<Worker> idle = new ConcurrentLinkedDeque<>();
  private final Set<Worker> all = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Runs a task as soon as a thread is available. */
  void submit(Runnable task) {
    tasks.add(task);
    wake();
  }

  private void wake() {
    if (searching.get() > 0 || !searching.compareAndSet(0, 1)) {
      return;
    }
    Worker sleeper = idle.pollFirst();
    if (sleeper == null) {
      start();
    } else {
      sleeper.awake = true;
      LockSupport.unpark(sleeper.thread);
    }
  }

  private void start() {
    var worker = new Worker();
    all.add(worker);
    worker.thread.start();
  }

  /** Stops all threads: idle ones immediately, and busy ones when their task ends. */
  void close(long nanos) throws InterruptedException {
    closed = true;
    all.forEach(worker -> worker.thread.interrupt());
    long end = System.nanoTime() + nanos;
    for (Worker worker : all) {
      long left = end - System.nanoTime();
      worker.thread.join(Math.max(1, left / 1_000_000));
    }
  }

  /** Returns the current stack frame of a thread that is still running, if there is one. */
  Optional<String> busyPlace() {
    return all.stream()
        .map(worker -> worker.thread.getStackTrace())
        .filter(stack -> stack.length > 0)
        .map(Workers::place)
        .findFirst();
  }

  /** Returns the innermost stack frame that does not belong to the JDK. */
  static String place(StackTraceElement[] stack) {
    if (stack.length == 0) {
      return "an unknown location";
    }
    return Arrays.stream(stack)
        .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
        .findFirst()
        .orElse(stack[0])
        .toString();
  }

  private final class Worker implements Runnable {
    private final Thread thread = Daemons.thread("ordeal-worker-" + (all.size() + 1), this);
    private volatile boolean awake;

    @Override
    public void run() {
      while (!closed) {
        Runnable task = tasks.poll();
        if (task == null) {
          rest();
        } else {
          if (searching.decrementAndGet() == 0 && !tasks.isEmpty()) {
            wake();
          }
          task.run();
          searching.incrementAndGet();
        }
      }
      all.remove(this);
    }

    private void rest() {
      awake = false;
      idle.addFirst(this);
      // A task submitted after the last poll saw this thread as searching, and woke no thread.
      if (searching.decrementAndGet() == 0 && !tasks.isEmpty()) {
        wake();
      }
      while (!awake && !closed) {
        LockSupport.park(this);
        if (!closed) {
          Thread.interrupted();
        }
      }
    }
  }
}
