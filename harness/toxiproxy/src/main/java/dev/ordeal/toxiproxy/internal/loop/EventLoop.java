package dev.ordeal.toxiproxy.internal.loop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A selector loop on one daemon thread. Only this thread accesses the state of proxies, so no locks
 * are needed and each task is atomic.
 */
public final class EventLoop implements AutoCloseable {
  /**
   * The maximum size of one socket read. It is small enough to fit in the L2 cache, and large
   * enough to need few system calls.
   */
  public static final int READ_BYTES = 256 * 1024;

  private static final int MAX_KEPT_BUFFERS = 64;
  private static final int MAX_SPARE_BUFFERS = 8;

  private static final Logger LOG = System.getLogger(EventLoop.class.getName());

  private final long origin = System.nanoTime();
  private final Selector selector;
  private final Thread thread;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final PriorityQueue<Timer> timers = new PriorityQueue<>();
  private final Deque<ByteBuffer> spareBuffers = new ArrayDeque<>();
  private ByteBuffer readBuffer = ByteBuffer.allocateDirect(READ_BYTES);
  private int keptBuffers;
  private volatile boolean closing;
  private volatile boolean ended;

  private EventLoop(Selector selector, String name) {
    this.selector = selector;
    this.thread = new Thread(this::run, name);
    thread.setDaemon(true);
  }

  /** Opens a selector and starts the thread. */
  public static EventLoop start(String name) throws IOException {
    EventLoop loop = new EventLoop(Selector.open(), name);
    loop.thread.start();
    return loop;
  }

  /**
   * Returns the nanoseconds since this loop was created. The value is monotonic and never negative.
   */
  public long now() {
    return System.nanoTime() - origin;
  }

  /** Returns the buffer shared by all reads of this loop. The next read overwrites its content. */
  public ByteBuffer readBuffer() {
    return readBuffer;
  }

  /**
   * Lends the event loop's shared read buffer to a caller that has not yet been able to write all
   * of its bytes to a socket. The loop continues with another buffer. The caller must return the
   * borrowed buffer with {@link #giveBack}.
   *
   * @return false if too many buffers are on loan, in which case the caller must copy the bytes
   */
  public boolean keepReadBuffer() {
    if (keptBuffers >= MAX_KEPT_BUFFERS) {
      return false;
    }
    keptBuffers++;
    ByteBuffer spare = spareBuffers.poll();
    readBuffer = spare == null ? ByteBuffer.allocateDirect(READ_BYTES) : spare;
    return true;
  }

  /**
   * Puts a buffer that was borrowed with {@link #keepReadBuffer} back into the event loop's pool.
   */
  public void giveBack(ByteBuffer buffer) {
    keptBuffers--;
    if (spareBuffers.size() < MAX_SPARE_BUFFERS) {
      spareBuffers.push(buffer);
    }
  }

  /** Submits a task to the loop. May be called from any thread. */
  public void execute(Runnable task) {
    tasks.add(task);
    if (Thread.currentThread() != thread) {
      selector.wakeup();
    }
  }

  /**
   * Runs a task on the loop and waits for its result. Must not be called from the loop's thread.
   *
   * @throws TimeoutException if the task has not finished within the timeout
   * @throws IllegalStateException if the loop is closed
   */
  public <T> T call(Supplier<T> task, Duration timeout)
      throws TimeoutException, InterruptedException {
    CompletableFuture<T> result = new CompletableFuture<>();
    execute(() -> {
      try {
        result.complete(task.get());
      } catch (RuntimeException | Error e) {
        result.completeExceptionally(e);
      }
    });
    if (ended) {
      result.completeExceptionally(new IllegalStateException("the server is closed"));
    }
    try {
      return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException refused) {
        throw refused;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /**
   * Schedules a task for when {@link #now()} reaches {@code due}. Call only on the loop's thread.
   */
  public Timer at(long due, Runnable task) {
    Timer timer = new Timer(due, task, timers::remove);
    timers.add(timer);
    return timer;
  }

  /** Registers a non-blocking channel. Call only on the loop's thread. */
  public SelectionKey register(SelectableChannel channel, int interest, ReadyHandler handler)
      throws ClosedChannelException {
    return channel.register(selector, interest, handler);
  }

  /**
   * Makes the selector release the channels that have been closed, so that their ports are free
   * immediately. Otherwise, a closed channel keeps its port until the selector next runs. Call only
   * from a task of this loop.
   */
  public void flushCloses() {
    try {
      selector.selectNow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Closes every registered channel, and waits for the loop's thread to end. */
  @Override
  public void close() {
    closing = true;
    selector.wakeup();
    boolean interrupted = false;
    while (thread.isAlive() && Thread.currentThread() != thread) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      while (!closing) {
        select();
        runTasks();
        fireTimers();
      }
    } catch (IOException | RuntimeException | Error e) {
      LOG.log(Level.ERROR, "the event loop failed; all proxies of this server have stopped", e);
    } finally {
      shutDown();
    }
  }

  private void select() throws IOException {
    long wait = tasks.isEmpty() ? millisToNextTimer() : 0;
    if (wait == 0) {
      selector.selectNow(this::dispatch);
    } else {
      selector.select(this::dispatch, wait < 0 ? 0 : wait);
    }
  }

  /**
   * Returns -1 if there is no timer. Rounds up, because a chunk may be sent late but never early.
   */
  private long millisToNextTimer() {
    Timer next = timers.peek();
    if (next == null) {
      return -1;
    }
    long nanos = next.due() - now();
    return nanos <= 0 ? 0 : Math.min((nanos + 999_999) / 1_000_000, Integer.MAX_VALUE);
  }

  private void dispatch(SelectionKey key) {
    ReadyHandler handler = (ReadyHandler) key.attachment();
    try {
      handler.ready(key);
    } catch (CancelledKeyException e) {
      LOG.log(Level.TRACE, "closed while ready", e);
    } catch (IOException | RuntimeException e) {
      handler.failed(e);
    }
  }

  private void runTasks() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      guarded(task);
    }
  }

  private void fireTimers() {
    long now = now();
    for (Timer next = timers.peek(); next != null && next.due() <= now; next = timers.peek()) {
      timers.poll();
      guarded(next::fire);
    }
  }

  private static void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "an event loop task failed", e);
    }
  }

  private void shutDown() {
    for (SelectionKey key : selector.keys()) {
      closeQuietly(key.channel());
    }
    closeQuietly(selector);
    ended = true;
    runTasks();
  }

  /** Closes a resource, and only logs a failure to do so. */
  public static void closeQuietly(AutoCloseable closeable) {
    try {
      closeable.close();
    } catch (Exception e) {
      LOG.log(Level.TRACE, "close failed", e);
    }
  }
}
