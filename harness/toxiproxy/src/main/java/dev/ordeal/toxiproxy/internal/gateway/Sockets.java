package dev.ordeal.toxiproxy.internal.gateway;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The open sockets and the threads of one end of a gateway. Closing it ends all of them. */
final class Sockets implements AutoCloseable {
  static final int BACKLOG = 1024;

  private static final System.Logger LOG = System.getLogger(Sockets.class.getName());
  private static final ThreadFactory THREADS = Thread.ofVirtual().name("ordeal-gateway").factory();
  private static final Duration ACCEPT_BACKOFF = Duration.ofMillis(100);

  private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newThreadPerTaskExecutor(THREADS);

  /**
   * Passes connections to the handler until the server socket is closed.
   *
   * @return a future that completes when the accepting thread has ended
   */
  CompletableFuture<?> accept(ServerSocket server, Consumer<Socket> handler) {
    return accept(server::accept, () -> !server.isClosed(), handler);
  }

  /** Passes the results of {@code next} to the handler, for as long as the server is open. */
  <T extends Closeable> CompletableFuture<?> accept(
      Carrier.Work<T> next, BooleanSupplier isOpen, Consumer<T> handler) {
    return CompletableFuture.runAsync(
        () -> {
          while (isOpen.getAsBoolean()) {
            acceptOne(next, isOpen, handler);
          }
        },
        task -> THREADS.newThread(task).start());
  }

  private <T extends Closeable> void acceptOne(
      Carrier.Work<T> next, BooleanSupplier isOpen, Consumer<T> handler) {
    try {
      handler.accept(add(next.run()));
    } catch (IOException failure) {
      if (isOpen.getAsBoolean()) {
        LOG.log(Level.WARNING, "the gateway cannot accept a connection: {0}", failure.getMessage());
        LockSupport.parkNanos(ACCEPT_BACKOFF.toNanos());
      }
    }
  }

  /** Registers a socket, so that {@link #close} resets it. */
  <T extends Closeable> T add(T socket) {
    open.add(socket);
    if (threads.isShutdown()) {
      reset(socket);
    }
    return socket;
  }

  /** Runs a task in another thread, unless this is closed. */
  void run(Runnable task) {
    try {
      threads.execute(task);
    } catch (RejectedExecutionException closed) {
      LOG.log(Level.TRACE, "the gateway is closed, and so are the task's sockets", closed);
    }
  }

  /** Closes a socket with a reset (RST). The end of a {@link Carrier} always means one. */
  void reset(Closeable socket) {
    try {
      if (socket instanceof Socket plain) {
        plain.setSoLinger(true, 0);
      }
    } catch (SocketException closed) {
      LOG.log(Level.TRACE, "a socket was closed before it was reset", closed);
    }
    release(socket);
  }

  /** Closes a socket normally (FIN). */
  void release(Closeable socket) {
    closeQuietly(socket);
    open.remove(socket);
  }

  static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException failure) {
      LOG.log(Level.DEBUG, "cannot close a socket", failure);
    }
  }

  @Override
  public void close() {
    threads.shutdown();
    open.forEach(this::reset);
  }
}
