package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.harness.internal.nodes.NodeLog;
import dev.ordeal.harness.internal.nodes.Terminal;
import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.run.internal.NodeLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Receives the output of a node on a host, across its restarts, and writes it to the node's log.
 * The node's starts and exits arrive in the same stream, and so after all that it has printed
 * before.
 */
final class NodeOutput {
  /** A longer line is written in parts. */
  private static final int LONGEST_PART = 64 * 1024;

  private static final Duration DELIVERY = Duration.ofSeconds(30);

  private final String node;
  private final HostConnection host;
  private final NodeLog log;
  private final Map<String, CompletableFuture<String>> awaited = new ConcurrentHashMap<>();
  private final AtomicInteger flushes = new AtomicInteger();
  private volatile boolean hasTerminal;
  private long loggedOffset;
  private boolean isAtLineStart = true;

  NodeOutput(String node, HostConnection host, NodeLog log) {
    this.node = node;
    this.host = host;
    this.log = log;
  }

  private String home() {
    return "\"$root\"/nodes/" + Shell.quoteText(node);
  }

  /**
   * Begins to receive.
   *
   * @param wantsTerminal whether to provide a {@link Terminal}, if the host can
   */
  void open(boolean wantsTerminal) {
    String relay = "relay " + Shell.quoteText(node) + (wantsTerminal ? " terminal" : "");
    var channel = host.greetingChannel(relay, List.of());
    Daemons.start("ordeal-output-" + node, () -> read(channel));
    hasTerminal = wantsTerminal && host.shell().run("test -L " + home() + "/terminal").code() == 0;
  }

  /** Returns whether the node can print to a terminal. */
  boolean hasTerminal() {
    return hasTerminal;
  }

  /** Returns the value of an event, such as {@code exited 2}, which has not been sent yet. */
  CompletableFuture<String> expect(String kind, int number) {
    return awaited.computeIfAbsent(kind + " " + number, any -> new CompletableFuture<>());
  }

  /** Waits until the log has all that the node has printed so far, or else marks the loss. */
  void flush() {
    try {
      require(echo());
    } catch (IllegalStateException lost) {
      log.mark(WholeLogs.LOSS + "the rest of the log did not arrive from " + host.name());
    }
  }

  /** Sends an event after the node's output so far. */
  private CompletableFuture<?> echo() {
    int number = flushes.incrementAndGet();
    var flushed = expect("flushed", number);
    host.require(
        "read the log of " + node, "event 'flushed %d' >%s/output".formatted(number, home()));
    return flushed;
  }

  /** Waits for an event that the host has sent. */
  void require(CompletableFuture<?> event) {
    if (!host.await(event, DELIVERY)) {
      throw new IllegalStateException(
          "%s has not reported on %s within %d s"
              .formatted(host.name(), node, DELIVERY.toSeconds()));
    }
  }

  private void read(SshChannel channel) {
    var pending = new StringBuilder();
    var buffer = new byte[LONGEST_PART];
    try (channel) {
      for (int count; (count = channel.input().read(buffer)) >= 0; ) {
        pending.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
        deliver(pending);
      }
      write(pending.toString());
      host.lose("the connection for the output of " + node + " has ended");
    } catch (IOException | UncheckedIOException failure) {
      host.lose("the output of " + node + " cannot be received: " + failure.getMessage());
    }
  }

  /** Consumes the complete lines and events. An event may follow an incomplete line. */
  private void deliver(StringBuilder pending) {
    String prefix = host.eventPrefix();
    for (int at, end;
        (at = pending.indexOf(prefix)) >= 0 && (end = pending.indexOf("\n", at)) >= 0; ) {
      write(pending.substring(0, at));
      String[] words = pending.substring(at + prefix.length(), end).split(" ", -1);
      pending.delete(0, end + 1);
      // A flush may interrupt a line, which the node then continues.
      if (!isAtLineStart && !words[0].equals("flushed")) {
        write("\n");
      }
      Optional.ofNullable(awaited.remove(words[0] + " " + words[1]))
          .ifPresent(event -> event.complete(words[words.length - 1]));
    }
    int complete = Math.max(pending.lastIndexOf("\n") + 1, pending.length() - LONGEST_PART);
    write(pending.substring(0, complete));
    pending.delete(0, complete);
  }

  private void write(String bytes) {
    if (bytes.isEmpty()) {
      return;
    }
    long offset = host.clock().offsetMillis();
    if (offset != loggedOffset && isAtLineStart) {
      log.mark(NodeLines.clockOffsetMark(offset));
      loggedOffset = offset;
    }
    log.append(bytes.getBytes(StandardCharsets.ISO_8859_1));
    isAtLineStart = bytes.endsWith("\n");
  }
}
