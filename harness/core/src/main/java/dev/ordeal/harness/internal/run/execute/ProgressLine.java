package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.internal.StandardStreams;
import dev.ordeal.harness.internal.Terminal;
import dev.ordeal.harness.internal.interpreter.Progress;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.internal.environment.Tty;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Prints the progress of a run. On a terminal, one line is updated in place. Otherwise, a new line
 * is printed after five seconds, and then at doubling intervals of at most a minute.
 */
public final class ProgressLine implements AutoCloseable {
  private static final Duration TERMINAL_PERIOD = Duration.ofMillis(200);
  private static final Duration PLAIN_PERIOD = Duration.ofSeconds(5);
  private static final Duration LONGEST_PERIOD = Duration.ofMinutes(1);
  private static final long CLOSING_MS = 1_000;

  private final Supplier<String> text;
  private final PrintStream out;
  private final boolean terminal;
  private final Duration period;
  private final Thread printer = Daemons.thread("ordeal-progress", this::print);

  ProgressLine(Supplier<String> text, PrintStream out, boolean terminal, Duration period) {
    this.text = text;
    this.out = out;
    this.terminal = terminal;
    this.period = period;
  }

  /** Creates a progress line on standard output. */
  public static ProgressLine of(Supplier<String> text) {
    boolean terminal = Tty.isAttached();
    return new ProgressLine(
        text, StandardStreams.out(), terminal, terminal ? TERMINAL_PERIOD : PLAIN_PERIOD);
  }

  static ProgressLine of(TrialSettings settings, Supplier<Progress> progress) {
    return of(() -> text(settings.name(), settings.time(), progress.get()));
  }

  /** Begins to print. */
  public void start() {
    printer.start();
  }

  static String text(String trial, Duration time, Progress now) {
    long left = time.toSeconds() - TimeUnit.NANOSECONDS.toSeconds(now.time());
    return "%s: %d ops (%d ok, %d fail, %d info), %d nemesis ops, %s"
        .formatted(
            trial,
            now.invoked(),
            now.ok(),
            now.fail(),
            now.info(),
            now.faults(),
            left > 0 ? left + " s left" : "finishing");
  }

  /** Returns the next pause between two lines of a log. */
  static Duration following(Duration pause) {
    return Collections.min(List.of(pause.multipliedBy(2), LONGEST_PERIOD));
  }

  private void print() {
    try {
      for (Duration pause = period; ; pause = terminal ? period : following(pause)) {
        TimeUnit.NANOSECONDS.sleep(pause.toNanos());
        if (terminal) {
          out.print(Terminal.inPlace("%.79s".formatted(text.get())));
          out.flush();
        } else {
          out.println(text.get());
        }
      }
    } catch (InterruptedException closed) {
      if (terminal) {
        out.print(Terminal.inPlace(""));
        out.flush();
      }
    }
  }

  /** Stops the printer and waits for it, so that it cannot erase the next output. */
  @Override
  public void close() {
    printer.interrupt();
    try {
      printer.join(CLOSING_MS);
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
