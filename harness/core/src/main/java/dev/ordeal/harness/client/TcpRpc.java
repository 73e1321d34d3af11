package dev.ordeal.harness.client;

import dev.ordeal.harness.client.RpcConnection.Request;
import dev.ordeal.history.PlainData;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Rpc} that sends newline-delimited JSON messages over one TCP connection.
 *
 * <p>It connects on the first call, and reconnects on the first call after the connection is lost.
 * All instances share one I/O thread and one timer thread. Stages complete on these threads, so
 * dependent actions must not block. This class is thread-safe. Responses are matched by {@code
 * in_reply_to}, so calls may overlap.
 *
 * <p>A call without a response fails with one of these error codes:
 *
 * <ul>
 *   <li>11 (the request had no effect) if no byte was sent: the connection was refused, was still
 *       being established at the timeout, or was closed;
 *   <li>13 (indeterminate) if the connection was lost after sending;
 *   <li>0 (indeterminate) if the timeout expired after sending.
 * </ul>
 */
public final class TcpRpc implements Rpc {
  private static final AtomicLong CLIENTS = new AtomicLong();

  private final String src = "c" + CLIENTS.incrementAndGet();
  private final String dest;
  private final InetSocketAddress address;
  private final AtomicLong ids = new AtomicLong();
  private @Nullable RpcConnection connection;
  private boolean closed;

  /**
   * Creates a client for one node, without connecting yet.
   *
   * @param dest the name of the node, for the {@code dest} field of messages
   * @param address the address on which the node listens
   */
  public TcpRpc(String dest, InetSocketAddress address) {
    this.dest = dest;
    this.address = address;
  }

  /**
   * Returns the unique name of this client, such as {@code c12}, as sent in the {@code src} field.
   */
  public String src() {
    return src;
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if the body is not plain data
   */
  @Override
  public CompletionStage<Map<String, @Nullable Object>> call(
      Map<String, ? extends @Nullable Object> body, Duration timeout) {
    long id = ids.incrementAndGet();
    var request = new Request(id, encode(id, body), new CompletableFuture<>());
    var used = usable();
    if (used == null) {
      request.fail(ErrorCodes.notSent("client is closed"));
      return request.response().minimalCompletionStage();
    }
    used.send(request);
    var timer =
        RpcLoop.shared()
            .timer()
            .schedule(() -> used.giveUp(request, timeout), timeout.toNanos(), TimeUnit.NANOSECONDS);
    var _ = request.response().whenComplete((response, failure) -> timer.cancel(false));
    return request.response().minimalCompletionStage();
  }

  private synchronized @Nullable RpcConnection usable() {
    if (closed) {
      return null;
    }
    if (connection == null || connection.isLost()) {
      connection = new RpcConnection(dest, address);
    }
    return connection;
  }

  private byte[] encode(long id, Map<String, ? extends @Nullable Object> body) {
    var numbered = new LinkedHashMap<String, @Nullable Object>(body);
    numbered.put("msg_id", id);
    var message = new LinkedHashMap<String, @Nullable Object>();
    message.put("src", src);
    message.put("dest", dest);
    message.put("body", PlainData.of(numbered));
    return WireJson.encode(message);
  }

  @Override
  public void close() {
    RpcConnection last;
    synchronized (this) {
      closed = true;
      last = connection;
      connection = null;
    }
    if (last != null) {
      last.lose("the client was closed");
    }
  }

  @Override
  public String toString() {
    return src + " to " + dest + " at " + address;
  }
}
