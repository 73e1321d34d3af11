package dev.ordeal.harness.internal.debug;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Terminal;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The loopback port at which a debugger reaches the current JVM of a node. It stays the same for
 * all restarts and all stacks of the test's JVM. Each JVM starts suspended, and continues when a
 * debugger resumes it, or when none has attached in time.
 */
final class DebugPort {
  /** The port that IDEs offer by default. */
  private static final int USUAL = 5005;

  /** How long a restart waits for the debugger of the previous JVM to attach again. */
  private static final Duration REATTACH = Duration.ofSeconds(30);

  private static final Map<String, DebugPort> ALL = new ConcurrentHashMap<>();

  /** The ports from which connections to JVMs have been opened. */
  static final Set<Integer> LOCAL_PORTS = ConcurrentHashMap.newKeySet();

  private final String node;
  private final ServerSocket listener;
  private final BlockingQueue<Jvm> starts = new LinkedBlockingQueue<>();
  private boolean wasAttached;

  /** A debugger that has sent its handshake. If the JVM ends first, it gets the next one. */
  private @Nullable Socket attaching;

  /** One incarnation of the node, whose JDWP agent listens at an address. */
  record Jvm(HostPort address, BooleanSupplier isAlive) {}

  private DebugPort(String node) throws IOException {
    this.node = node;
    this.listener = listen();
    listener.setSoTimeout((int) RunClock.POLL.toMillis());
  }

  /**
   * Makes a JVM that has just been spawned the target of its node's port.
   *
   * @param awaitsDebugger whether the node's first JVM waits for a debugger, however long that
   *     takes
   */
  static void offer(String node, Jvm jvm, boolean awaitsDebugger) {
    ALL.computeIfAbsent(node, any -> open(node, awaitsDebugger)).starts.add(jvm);
  }

  private static DebugPort open(String node, boolean awaitsDebugger) {
    try {
      var port = new DebugPort(node);
      Daemons.start("ordeal-debug-" + node, () -> port.serve(awaitsDebugger));
      return port;
    } catch (IOException failure) {
      throw new SetupFailure("cannot open a debug port for " + node + ": " + failure, failure);
    }
  }

  private static ServerSocket listen() throws IOException {
    var loopback = InetAddress.getByName(LoopbackPorts.HOST);
    try {
      return new ServerSocket(USUAL + ALL.size(), 0, loopback);
    } catch (BindException taken) {
      return new ServerSocket(0, 0, loopback);
    }
  }

  private void serve(boolean awaitsDebugger) {
    try {
      announce(awaitsDebugger ? "waits for" : "accepts");
      serve(starts.take(), awaitsDebugger ? Long.MAX_VALUE : 0);
      while (true) {
        Jvm next = starts.take();
        if (wasAttached) {
          announce("starts again, and waits " + REATTACH.toSeconds() + " s for");
        }
        serve(next, wasAttached ? REATTACH.toNanos() : 0);
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private void announce(String verb) {
    Terminal.printAbove(
        "%s %s a debugger at %s:%d"
            .formatted(node, verb, LoopbackPorts.HOST, listener.getLocalPort()));
  }

  private void serve(Jvm jvm, long waitNanos) throws InterruptedException {
    long began = System.nanoTime();
    boolean isWaiting = true;
    wasAttached = false;
    RunClock.hold(this, true);
    try {
      while (isCurrent(jvm)) {
        if (relayNext(jvm)) {

          isWaiting = false;
        } else if (isWaiting && System.nanoTime() - began >= waitNanos) {
          resume(jvm);
          isWaiting = false;
        }
      }
    } finally {
      RunClock.hold(this, false);
    }
  }

  private boolean isCurrent(Jvm jvm) {
    return starts.isEmpty() && jvm.isAlive().getAsBoolean();
  }

  /** Serves one debugger until it disconnects. Returns false at once if none is attaching. */
  private boolean relayNext(Jvm jvm) throws InterruptedException {
    try {
      if (attaching == null) {
        attaching = accept();
      }
      try (Socket target = connect(jvm);
          Socket debugger = attaching) {
        attaching = null;
        JdwpRelay.sendHandshake(debugger);
        wasAttached = new JdwpRelay(debugger, target).run();
        return true;
      }
    } catch (IOException noDebuggerOrNoJvm) {
      return false;
    }
  }

  private Socket accept() throws IOException {
    Socket debugger = listener.accept();
    try {
      JdwpRelay.receiveHandshake(debugger);
      return debugger;
    } catch (IOException noDebugger) {
      debugger.close();
      throw noDebugger;
    }
  }

  /** A JVM resumes when its debugger disconnects, once it has reported its suspension. */
  private void resume(Jvm jvm) throws InterruptedException {
    try (Socket target = connect(jvm)) {
      JdwpRelay.read(target);
    } catch (IOException ended) {
      // There is nothing left to resume.
    }
  }

  /** Connects as soon as the JVM listens, and ends the wait for a debugger. */
  private Socket connect(Jvm jvm) throws IOException, InterruptedException {
    while (isCurrent(jvm)) {
      var socket = new Socket();
      try {
        socket.connect(new InetSocketAddress(jvm.address().host(), jvm.address().port()));
        LOCAL_PORTS.add(socket.getLocalPort());
        JdwpRelay.sendHandshake(socket);
        JdwpRelay.receiveHandshake(socket);
        RunClock.hold(this, false);
        return socket;
      } catch (IOException notYet) {
        socket.close();
        TimeUnit.NANOSECONDS.sleep(RunClock.POLL.toNanos());
      }
    }
    throw new IOException(node + " has ended");
  }
}
