package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A connection of its own to one remote script, whose input and output are any bytes. */
final class SshChannel implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int ERROR_CHARACTERS = 500;

  private final String host;
  private final Process ssh;
  private final StringBuilder errors = new StringBuilder();
  private final CountDownLatch errorsEnded = new CountDownLatch(1);

  private SshChannel(String host, Process ssh) {
    this.host = host;
    this.ssh = ssh;
    Daemons.start("ordeal-ssh-errors-" + host, this::readErrors);
  }

  /**
   * Starts a script, and skips whatever the user's login prints before it.
   *
   * @param script a single line
   * @param greeting what the script prints first
   * @throws IllegalStateException if the script does not start
   */
  static SshChannel open(String host, Process ssh, String script, String greeting) {
    var channel = new SshChannel(host, ssh);
    var opening = new FutureTask<>(() -> channel.begin(script, greeting));
    Daemons.start("ordeal-ssh-open-" + host, opening);
    try {
      return Waiting.get(opening, TIMEOUT.toNanos());
    } catch (ExecutionException | TimeoutException failure) {
      channel.close();
      throw new IllegalStateException(
          "cannot open another connection to " + host + ": " + channel.errors(), failure);
    }
  }

  private SshChannel begin(String script, String greeting) throws IOException {
    output().write((script + "; exit\n").getBytes(StandardCharsets.US_ASCII));
    output().flush();
    for (int matched = 0; matched < greeting.length(); ) {
      int next = input().read();
      if (next < 0) {
        throw new EOFException();
      }
      matched = next == greeting.charAt(matched) ? matched + 1 : next == greeting.charAt(0) ? 1 : 0;
    }
    return this;
  }

  private void readErrors() {
    var buffer = new char[ERROR_CHARACTERS];
    try (var reader = new InputStreamReader(ssh.getErrorStream(), StandardCharsets.UTF_8)) {
      for (int count; (count = reader.read(buffer)) >= 0; ) {
        synchronized (errors) {
          errors.append(buffer, 0, count).delete(0, Math.max(0, errors.length() - buffer.length));
        }
      }
    } catch (IOException closed) {
      // The same as the end of the errors.
    }
    errorsEnded.countDown();
  }

  /** Returns what the script prints. */
  InputStream input() {
    return ssh.getInputStream();
  }

  /** Returns what the script reads. */
  OutputStream output() {
    return ssh.getOutputStream();
  }

  /** Returns the last errors of a channel that is ending. */
  String errors() {
    Waiting.uninterruptibly(TimeUnit.SECONDS.toNanos(1), errorsEnded::await);
    synchronized (errors) {
      return errors.toString().strip().replaceAll("\\s+", " ");
    }
  }

  /** Ends the input of the script, and waits for its success. */
  void finish() throws IOException {
    output().close();
    if (!Waiting.uninterruptibly(TIMEOUT.toNanos(), ssh::waitFor) || ssh.exitValue() != 0) {
      throw new IOException("the command on " + host + " has failed");
    }
  }

  @Override
  public void close() {
    SshClient.end(ssh);
  }
}
