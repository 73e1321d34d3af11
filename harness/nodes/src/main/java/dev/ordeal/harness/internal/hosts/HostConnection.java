package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The control connection to one host: a shell that has the functions of {@code host.sh}, and a
 * heartbeat. The host removes everything of the run when this connection ends, or when it has had
 * no heartbeat for {@link #LEASE}.
 */
final class HostConnection implements AutoCloseable {
  /** Longer than {@link #SILENCE}, so that the trial has ended before the host ends its nodes. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  /** A host that does not respond for this long is lost, as the machine of a swarm is. */
  private static final Duration SILENCE = Duration.ofSeconds(10);

  private static final Duration BEAT = Duration.ofSeconds(1);
  private static final Duration OPENING = Duration.ofMinutes(1);
  private static final Duration CLEANING = Duration.ofMinutes(2);
  private static final String LEFT = "ordeal-left:";
  private static final int LAST_LINES = 3;

  /** Prints the time in nanoseconds. BusyBox's date has only seconds, and bash 4 has no clock. */
  private static final String NOW =
      "if [[ $EPOCHREALTIME ]]; then echo \"${EPOCHREALTIME/[^0-9]/}000\"; else date +%s%N; fi";

  private final String name;
  private final String token = UUID.randomUUID().toString().replace("-", "").substring(0, 12);
  private final SshClient client;
  private final Process ssh;
  private final Shell shell;
  private final HostClock clock = new HostClock();
  private final CompletableFuture<Machines.Lost> lost = new CompletableFuture<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile long lastContact = System.nanoTime();
  private volatile @Nullable HostFacts facts;

  /**
   * Begins to connect; {@link #open} waits for the host. Both belong in {@link SshClient#logIn}.
   */
  HostConnection(String name, HostSettings settings) {
    this.name = name;
    this.client = new SshClient(name, settings.config(), token);
    this.ssh = client.start(List.of(), /* mergesErrors= */ true);
    this.shell = new Shell("the connection to " + name, ssh.getOutputStream());
    Daemons.start("ordeal-ssh-" + name, this::read);
  }

  /**
   * Creates the run's folder and firewall chains on the host.
   *
   * @param nodes the number of nodes that the host gets
   * @throws SetupFailure if the host cannot be used
   */
  void open(String folder, int nodes) {
    shell.send(
        "%s\nopen_run %s %s %d %d\n"
            .formatted(library(), token, Shell.quoteText(folder), nodes, LEASE.toSeconds()));
    try {
      facts = HostFacts.parse(shell.run(HostFacts.QUERY, OPENING).output());
      beat();
    } catch (IllegalStateException failure) {
      throw new SetupFailure(cannotOpen(failure), failure);
    }
    Daemons.start("ordeal-heartbeat-" + name, this::keepBeating);
  }

  private String cannotOpen(IllegalStateException failure) {
    // The exit code 255 is that of ssh itself.
    boolean isRefused = shell.ending().isEmpty() || ssh.onExit().join().exitValue() == 255;
    return "the host %s cannot be used: %s%s"
        .formatted(
            name,
            shell.ending().isEmpty() ? failure.getMessage() : lastWords(),
            isRefused
                ? ("\nOrdeal never prompts. Check that 'ssh %s' connects without a question: the"
                        + " host's key must be in known_hosts, and your key in the agent or the"
                        + " configuration")
                    .formatted(name)
                : "");
  }

  private String lastWords() {
    var lines = shell.ownOutput().lines().map(String::strip).filter(one -> !one.isEmpty()).toList();
    return String.join(" ", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
  }

  private static String library() {
    try (var script = HostConnection.class.getResourceAsStream("host.sh")) {
      return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void read() {
    var buffer = new byte[8192];
    try (var output = ssh.getInputStream()) {
      for (int count; (count = output.read(buffer)) >= 0; ) {
        shell.received(buffer, count);
      }
    } catch (IOException closed) {
      // The same as the end of the output.
    }
    // The calls that now fail report the shell's last words.
    lost()
        .map(one -> ("\n" + one.why()).getBytes(StandardCharsets.UTF_8))
        .ifPresent(why -> shell.received(why, why.length));
    shell.ended();
    ended.countDown();
    if (facts != null) {
      lose(("its connection has ended " + parenthesized(lastWords())).strip());
    }
  }

  private static String parenthesized(String text) {
    return text.isEmpty() ? "" : "(" + text + ")";
  }

  private void keepBeating() {
    while (!Waiting.uninterruptibly(BEAT.toNanos(), closing::await) && responds()) {
      // The condition sends the heartbeat.
    }
  }

  /**
   * Loses the host as soon as another of its connections is silent.
   *
   * @param echo sends something that returns through that connection
   */
  void keepChecking(String what, Supplier<CompletableFuture<?>> echo) {
    long heard = System.nanoTime();
    try {
      while (!Waiting.uninterruptibly(BEAT.toNanos(), closing::await)) {
        long began = System.nanoTime();
        if (!await(echo.get(), SILENCE)) {
          break;
        }
        heard = began;
      }
    } catch (IllegalStateException failure) {
      // The host is lost, or closed.
    }
    lose(what + " has not responded for " + SILENCE.toSeconds() + " s", heard);
  }

  private void beat() {
    long began = System.nanoTime();
    var sent = Instant.now();
    String time = shell.run("echo beat >&9; " + NOW, SILENCE).output();
    clock.observe(sent, time, Instant.now());
    lastContact = began;
  }

  /** Returns whether the host responds now. If it does not, it is lost. */
  boolean responds() {
    try {
      beat();
      return true;
    } catch (IllegalStateException silent) {
      lose(
          shell.ending().isPresent()
              ? "its connection has ended"
              : "it has not responded for " + SILENCE.toSeconds() + " s");
      return false;
    }
  }

  /** Gives the host up, unless the run is over. All calls then fail at once. */
  void lose(String why) {
    lose(why, lastContact);
  }

  private void lose(String why, long heard) {
    if (closing.getCount() > 0 && lost.complete(new Machines.Lost(name, heard, why))) {
      client.close();
    }
  }

  Optional<Machines.Lost> lost() {
    return Optional.ofNullable(lost.getNow(null));
  }

  /**
   * Waits for an event that the host reports, and returns whether it came in time.
   *
   * @throws IllegalStateException if the host is lost
   */
  boolean await(CompletableFuture<?> event, Duration timeout) {
    try {
      Waiting.getByRunClock(CompletableFuture.anyOf(event, lost), timeout.toNanos());
    } catch (TimeoutException | ExecutionException notYet) {
      // The state of both decides.
    }
    if (!event.isDone()) {
      requireNotLost();
    }
    return event.isDone();
  }

  /** Throws an {@link IllegalStateException} if the host is lost. */
  void requireNotLost() {
    if (lost.isDone()) {
      throw new IllegalStateException("the host " + name + " was lost: " + lost.join().why());
    }
  }

  /**
   * Runs a script, and returns its output.
   *
   * @param what completes the message "cannot ..."
   * @throws IllegalStateException if the script fails, or the host is lost
   */
  String require(String what, String script) {
    var result = shell.run(script);
    if (result.code() != 0) {
      throw new IllegalStateException(
          "cannot %s on %s: %s".formatted(what, name, Secrets.redact(result.output())));
    }
    return result.output();
  }

  /** Opens one more connection, for data that is not text; see {@link SshChannel}. */
  SshChannel channel(String script, List<String> forwards) {
    return greetingChannel("event open && " + script, forwards);
  }

  /** Opens a connection to a script that prints the event {@code open} itself when it is ready. */
  SshChannel greetingChannel(String script, List<String> forwards) {
    String library = Shell.quoteText(facts().root() + "/library");
    return SshClient.logIn(() ->
        SshChannel.open(
            name,
            client.start(forwards, /* mergesErrors= */ false),
            "source " + library + " && " + script,
            eventPrefix() + "open\n"));
  }

  /** Returns what precedes each event that the function {@code event} prints. */
  String eventPrefix() {
    return "\001" + token + " ";
  }

  String name() {
    return name;
  }

  boolean usesJumpHost() {
    return client.usesJumpHost();
  }

  String token() {
    return token;
  }

  Shell shell() {
    return shell;
  }

  HostClock clock() {
    return clock;
  }

  HostFacts facts() {
    return Objects.requireNonNull(facts);
  }

  /**
   * Makes the host remove the run, and waits for that unless it is lost.
   *
   * @throws IllegalStateException if something remains
   */
  @Override
  public void close() {
    boolean isFirst = closing.getCount() > 0;
    closing.countDown();
    try {
      if (isFirst && facts != null && !lost.isDone()) {
        shell.send("exit\n");
        requireClean(Waiting.uninterruptibly(CLEANING.toNanos(), ended::await));
      }
    } finally {
      client.close();
    }
  }

  private void requireClean(boolean hasEnded) {
    var left = shell.ownOutput().lines().filter(line -> line.startsWith(LEFT)).findFirst();
    if (left.isPresent()) {
      throw new IllegalStateException(
          "cannot remove from %s%s. Remove them by hand; a node must run as the user of ssh"
              .formatted(name, left.get().substring(LEFT.length())));
    } else if (!hasEnded) {
      throw new IllegalStateException(
          "%s has not removed %s within %d s"
              .formatted(name, facts().root(), CLEANING.toSeconds()));
    }
  }
}
