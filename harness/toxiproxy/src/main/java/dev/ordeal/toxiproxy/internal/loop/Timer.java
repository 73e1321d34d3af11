package dev.ordeal.toxiproxy.internal.loop;

import java.util.function.Consumer;

/** A task scheduled on an {@link EventLoop}. Use it only on the loop's thread. */
public final class Timer implements Comparable<Timer> {
  private final long due;
  private final Runnable task;
  private final Consumer<Timer> forget;

  Timer(long due, Runnable task, Consumer<Timer> forget) {
    this.due = due;
    this.task = task;
    this.forget = forget;
  }

  /** Returns the time at which the timer fires, in nanoseconds of {@link EventLoop#now()}. */
  public long due() {
    return due;
  }

  /** Cancels the task. Has no effect if the task has already run. */
  public void cancel() {
    forget.accept(this);
  }

  void fire() {
    task.run();
  }

  @Override
  public int compareTo(Timer other) {
    return Long.compare(due, other.due);
  }
}
