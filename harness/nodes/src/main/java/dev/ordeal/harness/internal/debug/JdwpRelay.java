package dev.ordeal.harness.internal.debug;

import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Relays the Java Debug Wire Protocol between a debugger and a JVM, and stops the {@link RunClock}
 * while any thread of that JVM is suspended. It queries the JVM, because debuggers differ in how
 * they resume threads.
 */
final class JdwpRelay {
  private static final byte[] HANDSHAKE = "JDWP-Handshake".getBytes(StandardCharsets.US_ASCII);
  private static final int MOST_BYTES = 256 << 20;
  private static final int REPLY_SECONDS = 10;

  // The offsets in a packet. A reply has an error code in place of the command.
  private static final int ID = 4;
  private static final int FLAGS = 8;
  private static final int COMMAND = 9;
  private static final int DATA = 11;

  // A set of events has a suspend policy and a count. Each has a kind, a request id and a thread.
  private static final int EVENT_KIND = DATA + 5;
  private static final int EVENT_THREAD = DATA + 10;

  private static final short ALL_THREADS = 1 << 8 | 4;
  private static final short DISPOSE = 1 << 8 | 6;
  private static final short SUSPEND_COUNT = 11 << 8 | 12;
  private static final short EVENTS = 64 << 8 | 100;
  private static final byte VM_DEATH = 99;

  private final Socket debugger;
  private final Socket jvm;
  private final Object writing = new Object();
  private final Map<Integer, CompletableFuture<ByteBuffer>> queries = new ConcurrentHashMap<>();

  /** The threads that events have suspended. The JVM does not list virtual threads. */
  private final Queue<Long> reported = new ConcurrentLinkedQueue<>();

  /** Debuggers count their packets up from zero. */
  private int lastId = Integer.MIN_VALUE;

  private volatile boolean hasEnded;
  private volatile boolean isDisposed;
  private boolean isExiting;

  /** Takes two connections whose handshakes are complete. */
  JdwpRelay(Socket debugger, Socket jvm) {
    this.debugger = debugger;
    this.jvm = jvm;
  }

  static void sendHandshake(Socket socket) throws IOException {
    socket.setTcpNoDelay(true);
    socket.getOutputStream().write(HANDSHAKE);
  }

  static void receiveHandshake(Socket socket) throws IOException {
    socket.setSoTimeout(REPLY_SECONDS * 1000);
    if (!Arrays.equals(socket.getInputStream().readNBytes(HANDSHAKE.length), HANDSHAKE)) {
      throw new IOException("the peer does not speak JDWP");
    }
    socket.setSoTimeout(0);
  }

  /**
   * Relays until either side disconnects, and returns whether the JVM ended before the debugger
   * left.
   */
  boolean run() {
    Daemons.startVirtual("ordeal-jdwp-commands", this::relayCommands);
    Thread watch = Daemons.thread("ordeal-jdwp-watch", this::watch);
    watch.start();
    try {
      while (true) {
        fromJvm(read(jvm));
      }
    } catch (IOException disconnected) {
      hasEnded = true;
      watch.interrupt();
      hold(false);
      return isExiting || !(isDisposed || jvm.isClosed());
    }
  }

  private void relayCommands() {
    try (jvm) {
      while (true) {
        ByteBuffer packet = read(debugger);
        if (packet.getShort(COMMAND) == DISPOSE) {
          isDisposed = true;
        }
        toJvm(packet);
      }
    } catch (IOException disconnected) {
      // The JVM resumes all threads when its connection closes.
    }
  }

  private void fromJvm(ByteBuffer packet) throws IOException {
    boolean isReply = packet.get(FLAGS) < 0;
    var query = isReply ? queries.remove(packet.getInt(ID)) : null;
    if (query != null) {
      query.complete(packet);
      return;
    }
    boolean isEvent = !isReply && packet.getShort(COMMAND) == EVENTS;
    isExiting |= isEvent && packet.limit() > EVENT_KIND && packet.get(EVENT_KIND) == VM_DEATH;
    if (isEvent && packet.limit() >= EVENT_THREAD + Long.BYTES && packet.get(DATA) != 0) {
      reported.add(packet.getLong(EVENT_THREAD));
      hold(true);
    }
    debugger.getOutputStream().write(packet.array());
  }

  private synchronized void hold(boolean isSuspended) {
    RunClock.hold(this, !hasEnded && (isSuspended || !reported.isEmpty()));
  }

  private void watch() {
    var suspended = new HashSet<Long>();
    try {
      while (true) {
        while (!reported.isEmpty()) {
          suspended.add(reported.remove());
        }
        hold(update(suspended));
        TimeUnit.NANOSECONDS.sleep(RunClock.POLL.toNanos());
      }
    } catch (IOException | InterruptedException | ExecutionException disconnected) {
      // The relay has ended, and releases the clock.
    }
  }

  /** Updates a set of suspended threads, and returns whether it has any. */
  private boolean update(Set<Long> threads)
      throws IOException, InterruptedException, ExecutionException {
    try {
      ByteBuffer all = query(ALL_THREADS).get(REPLY_SECONDS, TimeUnit.SECONDS);
      for (int at = DATA + Integer.BYTES; at + Long.BYTES <= all.limit(); at += Long.BYTES) {
        threads.add(all.getLong(at));
      }
      var counts = new HashMap<Long, Future<ByteBuffer>>();
      for (long thread : threads) {
        counts.put(thread, query(SUSPEND_COUNT, thread));
      }
      for (var count : counts.entrySet()) {
        ByteBuffer reply = count.getValue().get(REPLY_SECONDS, TimeUnit.SECONDS);
        if (reply.getShort(COMMAND) != 0 || reply.getInt(DATA) == 0) {
          threads.remove(count.getKey());
        }
      }
      return !threads.isEmpty();
    } catch (TimeoutException paused) {
      // A fault has paused the process, and only a running clock heals it.
      return false;
    }
  }

  private Future<ByteBuffer> query(short command, long... threads) throws IOException {
    var packet = ByteBuffer.allocate(DATA + Long.BYTES * threads.length);
    packet
        .putInt(packet.limit())
        .putInt(++lastId)
        .put((byte) 0)
        .putShort(command)
        .asLongBuffer()
        .put(threads);
    var reply = new CompletableFuture<ByteBuffer>();
    queries.put(lastId, reply);
    toJvm(packet);
    return reply;
  }

  private void toJvm(ByteBuffer packet) throws IOException {
    synchronized (writing) {
      jvm.getOutputStream().write(packet.array());
    }
  }

  static ByteBuffer read(Socket socket) throws IOException {
    var in = new DataInputStream(socket.getInputStream());
    int length = in.readInt();
    if (length < DATA || length > MOST_BYTES) {
      throw new IOException("a JDWP packet cannot have " + length + " bytes");
    }
    var packet = ByteBuffer.allocate(length).putInt(length);
    in.readFully(packet.array(), Integer.BYTES, length - Integer.BYTES);
    return packet;
  }
}
