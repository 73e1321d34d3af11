package dev.ordeal.results.cli;

import dev.ordeal.results.internal.environment.Daemons;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The contract with the scripts in {@code bin}, which wait for this JVM. */
final class Launcher {
  /** What a script turns into {@link ExitCode#INVALID}, the code of a JVM that cannot start. */
  private static final int INVALID = 65;

  private static final boolean IS_PARENT = Boolean.getBoolean("ordeal.launched");

  private Launcher() {}

  /** Returns the code with which this JVM must exit. */
  static int exitCode(int code) {
    return IS_PARENT && code == ExitCode.INVALID ? INVALID : code;
  }

  /** Makes this JVM exit when its script is killed. */
  static void follow() {
    if (IS_PARENT) {
      Daemons.start("ordeal-launcher", new Follower());
    }
  }

  /** A lambda would add to the start-up time of every command. */
  private static final class Follower implements Runnable {
    @Override
    public void run() {
      ProcessHandle script = ProcessHandle.current().parent().orElse(null);
      while (script != null && script.equals(ProcessHandle.current().parent().orElse(null))) {
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
      }
      if (script != null) {
        System.exit(ExitCode.UNKNOWN);
      }
    }
  }
}
