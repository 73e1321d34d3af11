package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.Waiting;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A long-lived shell that sends signals many times a second without starting a process for each. It
 * exits when its standard input closes, so it does not outlive this JVM.
 */
final class SignalShell implements AutoCloseable {
  private static final long END_SECONDS = 5;

  private final Process shell;
  private final OutputStream orders;

  SignalShell() {
    try {
      shell =
          new ProcessBuilder("/bin/sh")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      orders = shell.getOutputStream();
    } catch (IOException missing) {
      throw new UncheckedIOException("sending signals requires a POSIX shell: " + missing, missing);
    }
  }

  /** Sends a signal, ignoring processes that have exited. */
  void send(String signal, List<Long> pids) {
    var order = new StringBuilder("kill -").append(signal);
    pids.forEach(pid -> order.append(' ').append(pid));
    try {
      orders.write(order.append('\n').toString().getBytes(StandardCharsets.US_ASCII));
      orders.flush();
    } catch (IOException ended) {
      throw new UncheckedIOException("the shell that sends signals has exited", ended);
    }
  }

  /** Waits until all signals have been sent, and ends the shell. */
  @Override
  public void close() {
    try {
      orders.close();
    } catch (IOException ended) {
      // The shell has already exited, so nothing is left to send.
    }
    if (!Waiting.uninterruptibly(TimeUnit.SECONDS.toNanos(END_SECONDS), shell::waitFor)) {
      shell.destroyForcibly();
    }
  }
}
