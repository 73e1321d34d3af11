package dev.ordeal.results.internal.environment;

import java.util.concurrent.ThreadFactory;

/** Creates Ordeal's background threads, none of which may keep a JVM from exiting. */
public final class Daemons {
  private Daemons() {}

  /** Returns a daemon thread that has not been started. */
  public static Thread thread(String name, Runnable task) {
    var thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Runs a task in a new daemon thread. */
  public static void start(String name, Runnable task) {
    thread(name, task).start();
  }

  /**
   * Runs a task that mostly waits in a new virtual thread. It must not be interrupted, which would
   * close the socket that it uses.
   */
  public static void startVirtual(String name, Runnable task) {
    Thread.ofVirtual().name(name).start(task);
  }

  /** Returns a factory of daemon threads that all have the same name. */
  public static ThreadFactory named(String name) {
    return task -> thread(name, task);
  }
}
