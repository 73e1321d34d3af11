package dev.ordeal.harness.internal;

import java.io.Console;

/** The terminal of this JVM, whose last line may show the progress of a run. */
public final class Terminal {
  private Terminal() {}

  /** Prints a text that stays, in place of any progress line. */
  public static void printAbove(String text) {
    StandardStreams.out().println((isAttached() ? "\r\u001b[K" : "") + text);
  }

  /** Returns whether the standard streams are a terminal. */
  public static boolean isAttached() {
    Console console = System.console();
    if (console == null || Runtime.version().feature() < 22) {
      return console != null;
    }
    try {
      // Since JDK 22, a console exists even without a terminal.
      return (boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException unknown) {
      return false;
    }
  }
}
