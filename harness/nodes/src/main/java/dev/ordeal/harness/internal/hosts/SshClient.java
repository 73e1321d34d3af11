package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Starts the user's own {@code ssh} command for one host. Its command line has no text of the
 * user's but the host's name and the configuration file: everything else goes to the standard input
 * of a remote bash.
 *
 * <p>The host's key must be known, whatever the user's configuration says. Only for a jump host
 * does that configuration decide how the key is checked.
 */
final class SshClient {
  private static final List<String> OPTIONS =
      List.of(
          "BatchMode=yes",
          "StrictHostKeyChecking=yes",
          "UpdateHostKeys=no",
          "ControlMaster=no",
          "RemoteCommand=none",
          "LogLevel=ERROR",
          "ConnectTimeout=20",
          "ServerAliveInterval=5",
          "ServerAliveCountMax=3");

  /**
   * By default, sshd drops connections at random while ten others have not logged in yet ({@code
   * MaxStartups}). Any hosts may share a jump host, and other JVMs may use it too.
   */
  private static final Semaphore LOGINS = new Semaphore(4, true);

  private final String host;
  private final Optional<Path> config;
  private final String token;
  private final Set<Process> running = ConcurrentHashMap.newKeySet();
  private boolean isClosed;

  /** Creates a client whose remote processes are marked with the token of a run. */
  SshClient(String host, Optional<Path> config, String token) {
    this.host = host;
    this.config = config;
    this.token = token;
  }

  /** Runs a step that starts a connection and waits for its first response, when it is its turn. */
  static <T> T logIn(Supplier<T> step) {
    LOGINS.acquireUninterruptibly();
    try {
      return step.get();
    } finally {
      LOGINS.release();
    }
  }

  /**
   * Starts a remote bash that reads its commands from the standard input.
   *
   * @param forwards the values of {@code -L}
   */
  Process start(List<String> forwards, boolean mergesErrors) {
    var options = new ArrayList<String>();
    if (forwards.isEmpty()) {
      options.addAll(List.of("-o", "ClearAllForwardings=yes"));
    } else {
      // A shared connection would keep the forwards after this one has ended.
      options.addAll(List.of("-o", "ControlPath=none"));
      forwards.forEach(forward -> options.addAll(List.of("-L", forward)));
    }
    return ssh(options, mergesErrors);
  }

  /** Returns whether the user's configuration has a ProxyJump or a ProxyCommand for the host. */
  boolean usesJumpHost() {
    try (var settings = ssh(List.of("-G"), /* mergesErrors= */ true).inputReader()) {
      return settings.lines().anyMatch(line -> line.matches("proxy(jump|command) .*"));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private synchronized Process ssh(List<String> options, boolean mergesErrors) {
    if (isClosed) {
      throw new IllegalStateException("the connection to " + host + " is closed");
    }
    var command = new ArrayList<>(List.of("ssh", "-T"));
    config.ifPresent(file -> command.addAll(List.of("-F", file.toAbsolutePath().toString())));
    OPTIONS.forEach(option -> command.addAll(List.of("-o", option)));
    command.addAll(options);
    command.addAll(List.of("--", host, "exec env ORDEAL_PROCESS=" + token + "/ bash --norc -s"));
    var builder = new ProcessBuilder(command).redirectErrorStream(mergesErrors);
    // The ssh of a jump host gets none of the options, and would prompt on the terminal.
    builder.environment().putAll(Map.of("SSH_ASKPASS_REQUIRE", "force", "SSH_ASKPASS", "false"));
    try {
      return watched(builder.start());
    } catch (IOException failure) {
      throw new SetupFailure(
          "hosts need OpenSSH's command ssh on the PATH: " + failure.getMessage(), failure);
    }
  }

  private Process watched(Process ssh) {
    var handle = ssh.toHandle();
    running.add(ssh);
    ReaperHandle.shared().watch(handle);
    var _ =
        ssh.onExit()
            .thenRun(() -> {
              running.remove(ssh);
              ReaperHandle.shared().forget(handle);
            });
    return ssh;
  }

  /** Ends one connection, together with those to its jump hosts. */
  static void end(Process ssh) {
    var proxies = ssh.descendants().toList();
    ssh.toHandle().destroyForcibly();
    proxies.forEach(ProcessHandle::destroyForcibly);
  }

  /** Ends all connections, and rejects further ones. */
  synchronized void close() {
    isClosed = true;
    running.forEach(SshClient::end);
  }
}
