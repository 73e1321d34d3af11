package dev.ordeal.results.internal.environment;

import java.io.Console;

/** The terminal of this JVM. */
public final class Tty {
  private Tty() {}

  /** Returns whether the standard streams are a terminal. */
  @SuppressWarnings("SystemConsoleNull") // Since JDK 25, it is null again without a terminal.
  public static boolean isAttached() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }
}
