package dev.ordeal.harness.internal.run;

/** Runs an action if the JVM shuts down before this is closed, as it does after SIGTERM. */
public final class ShutdownHook implements AutoCloseable {
  private final Thread hook;

  /** Registers the action. */
  public ShutdownHook(Runnable action) {
    hook = new Thread(action, "ordeal-verdict-so-far");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook is running.
    }
  }
}
