package dev.ordeal.harness.client;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.Op;
import java.io.IOException;

/**
 * Executes the operations of one logical process against one node. A client is used by one thread
 * at a time, but not always by the same thread; see {@link #onOwnThread}.
 *
 * <p>{@link #invoke} returns the completion of an operation: {@link Op#ok()} if it took effect,
 * {@link Op#fail} only if it definitely did not, or {@link Op#info} if the outcome is
 * indeterminate. An exception is recorded as {@code info}. It is recorded as {@code fail} only if
 * it is an {@link RpcException} whose {@code definite()} is true, or if an {@link Outcomes} table
 * classifies it as a failure.
 */
@FunctionalInterface
public interface Client extends AutoCloseable {

  /**
   * Executes an operation and returns its completion: {@code op.ok(...)}, {@code op.fail(...)} or
   * {@code op.info(...)}.
   */
  Op invoke(Op op) throws Exception;

  @Override
  default void close() throws IOException {}

  /**
   * Returns a client that executes the function {@code f} with the given handler. Add more
   * functions with {@link Handlers#on}: {@code Client.on("read", op -> op.ok(db.get())).on("write",
   * op -> ...)}.
   */
  static Handlers on(String f, Client handler) {
    return Handlers.none().on(f, handler);
  }

  /**
   * Returns a client that executes the function {@code f} with a handler that has no result. The
   * operation is {@code ok} if the handler returns normally: {@code Client.does("write", op ->
   * db.put(op.value()))}.
   */
  static Handlers does(String f, Handlers.Deed action) {
    return Handlers.none().does(f, action);
  }

  /**
   * Wraps a client so that all its operations run on one dedicated thread. Use it for libraries in
   * which a lock or a transaction belongs to the thread that started it. An {@link AsyncClient} is
   * returned unchanged.
   *
   * @throws ClientContractException if the client is null
   */
  static Client onOwnThread(Client client) {
    if (client == null) {
      throw new ClientContractException("the connector returned null instead of a client");
    }
    return client instanceof AsyncClient ? client : new OwnThreadClient(client);
  }

  /** Opens a client for a node. Called once for each logical process. */
  @FunctionalInterface
  interface Connector {

    /**
     * Opens a client for the given node. If this method throws, the pending operation is recorded
     * as {@code fail}, because it was never sent. The next operation of the process connects again.
     */
    Client connect(Node node) throws Exception;
  }
}
