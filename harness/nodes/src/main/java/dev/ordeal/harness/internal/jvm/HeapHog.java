package dev.ordeal.harness.internal.jvm;

import java.io.File;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that fills the heap of the JVM that loads it. The agent keeps the heap full for as
 * long as a given file exists, so deleting the file ends the fault. It uses only a minimal part of
 * the JDK, because no memory is left to load more classes.
 */
public final class HeapHog implements Runnable {
  private static final int MOST = 1 << 20;
  private static final int LEAST = 1 << 9;
  private static final int RESERVE = 1 << 16;
  private static final long AGAIN_MILLIS = 50;

  private final File lease;
  private Object @Nullable [] retained;

  @SuppressWarnings("UnusedVariable") // It only occupies memory.
  private byte @Nullable [] reserve = new byte[RESERVE];

  private HeapHog(File lease) {
    this.lease = lease;
  }

  /** Starts the agent's thread. The argument is the path of the lease file. */
  public static void agentmain(String lease) {
    var thread = new Thread(new HeapHog(new File(lease)), "ordeal-hog");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void run() {
    while (leased()) {
      fill();
      try {
        TimeUnit.MILLISECONDS.sleep(AGAIN_MILLIS);
      } catch (InterruptedException | OutOfMemoryError again) {
        // Check the lease file again right away.
      }
    }
    retained = null;
    reserve = null;
  }

  /** Allocates ever smaller arrays until even the smallest does not fit. */
  private void fill() {
    int size = MOST;
    while (size >= LEAST) {
      try {
        retained = new Object[] {retained, new byte[size]};
      } catch (OutOfMemoryError full) {
        size >>= 2;
      }
    }
  }

  /** Checking the file needs memory too. Without the reserve, the heap would stay full forever. */
  private boolean leased() {
    boolean leased = true;
    reserve = null;
    try {
      leased = lease.exists();
      reserve = new byte[RESERVE];
    } catch (OutOfMemoryError full) {
      // Keep the result so far, and try again in the next iteration.
    }
    return leased;
  }
}
