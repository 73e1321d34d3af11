package dev.ordeal.harness.client;

import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * A client for systems that use newline-delimited JSON messages. A {@link Wording} maps operations
 * to messages. A failed request produces an {@link RpcException}, which states whether the
 * operation definitely did not take effect.
 *
 * <p>On real nodes, each message is one line on a TCP connection, with the fields {@code src},
 * {@code dest} and {@code body}. The body of a request has a number {@code msg_id}, which the body
 * of the response must repeat as {@code in_reply_to}.
 *
 * <p>To report an error, a node responds with a body whose {@code type} is {@code error}, and whose
 * {@code code} is one of {@link ErrorCodes}. The codes 10, 11, 12, 14, 20, 21, 22 and 30 mean
 * {@code fail}, and any other means {@code info}.
 */
public final class RpcClient implements AsyncClient {
  private static final Wording OURS = new Wording() {};

  private final Rpc rpc;
  private final Duration timeout;
  private final Wording wording;

  private RpcClient(Rpc rpc, Duration timeout, Wording wording) {
    this.rpc = rpc;
    this.timeout = timeout;
    this.wording = wording;
  }

  /**
   * Returns a connector whose clients use the default message format of {@link Wording}.
   *
   * @param timeout how long to wait for each response
   */
  public static Client.Connector connector(Duration timeout) {
    return connector(timeout, OURS);
  }

  /**
   * Returns a connector whose clients use the given message format.
   *
   * @param timeout how long to wait for each response
   */
  public static Client.Connector connector(Duration timeout, Wording wording) {
    return node -> new RpcClient(node.rpc(), timeout, wording);
  }

  @Override
  public CompletionStage<Op> begin(Op op) {
    return rpc.call(wording.request(op), timeout)
        .handle((response, thrown) -> {
          if (thrown != null) {
            throw thrown instanceof CompletionException wrapped ? wrapped : new Failed(thrown);
          }
          return op.ok(wording.output(op, response));
        });
  }

  /** Wraps a failure as {@code thenApply} would, but without the cost of a stack trace. */
  private static final class Failed extends CompletionException {
    private static final long serialVersionUID = 1L;

    Failed(Throwable cause) {
      super(cause);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }

  @Override
  public void close() {
    rpc.close();
  }
}
