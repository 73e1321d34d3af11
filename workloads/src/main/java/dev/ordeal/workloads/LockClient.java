package dev.ordeal.workloads;

import dev.ordeal.checkers.Lease;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcException;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a client of the exclusive lock workload, to keep the lock from staying held for ever after
 * an operation with an unknown outcome. After an indeterminate acquire or release, the wrapper
 * tries to release the lock through the same client, before the harness replaces that client's
 * process. The history shows only the indeterminate operation, not these extra releases.
 *
 * <p>The workload can also request a release on behalf of a process that is not known to hold the
 * lock, by naming that process in the operation's value. The wrapped client receives such a request
 * as an ordinary release by the named process.
 */
class LockClient implements Client {
  /** Carried in the error of an invocation, which is otherwise unused and is not sent. */
  private static final Map<String, Boolean> CLEANUP = Map.of("cleanup", true);

  private final Client client;
  private final int cleanups;

  private LockClient(Client client, int cleanups) {
    this.client = client;
    this.cleanups = cleanups;
  }

  /**
   * Returns a connector of wrapped clients.
   *
   * @param cleanups the most releases to try after an indeterminate operation
   */
  static Client.Connector connector(Client.Connector connector, int cleanups) {
    return node -> {
      Client client = connector.connect(node);
      return client instanceof AsyncClient async
          ? new Async(async, cleanups)
          : new LockClient(client, cleanups);
    };
  }

  /** Returns a release for a process that is not known to hold the lock. */
  static Op nonHolderRelease(int owner, @Nullable Object grant) {
    var input = new LinkedHashMap<Object, @Nullable Object>();
    if (grant instanceof Map<?, ?> fields) {
      input.putAll(fields);
    }
    input.put(Lease.NON_HOLDER, (long) owner);
    return Op.invoke("release", input);
  }

  /** Returns whether an operation was made by {@link #nonHolderRelease}. */
  static boolean isMarked(Op op) {
    return Lease.isByNonHolder(op.value());
  }

  @Override
  public Op invoke(Op op) throws Exception {
    if (isMarked(op)) {
      return marked(op, client.invoke(unmarked(op)));
    }
    Op result;
    try {
      result = client.invoke(op);
    } catch (InterruptedException stopped) {
      throw stopped;
    } catch (Exception thrown) {
      cleanUp(op, isIndeterminate(null, thrown));
      throw thrown;
    }
    cleanUp(op, isIndeterminate(result, null));
    return result;
  }

  private void cleanUp(Op op, boolean isNeeded) {
    boolean mayHold = isNeeded;
    for (int left = cleanups; mayHold && left > 0; left--) {
      try {
        mayHold = !isOk(client.invoke(cleanup(op)));
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        return;
      } catch (Exception unsuccessful) {
        // The operation is recorded as indeterminate, which covers every result of this release.
      }
    }
  }

  @Override
  public void close() throws IOException {
    client.close();
  }

  /** The harness reads only a definite {@code RpcException} as a failure. */
  private static boolean isIndeterminate(@Nullable Op result, @Nullable Throwable thrown) {
    Throwable cause = thrown;
    while (cause instanceof CompletionException || cause instanceof ExecutionException) {
      cause = cause.getCause();
    }
    return thrown == null
        ? result != null && result.type() == Op.Type.INFO
        : !(cause instanceof RpcException rpc && rpc.definite());
  }

  private static boolean isOk(@Nullable Op result) {
    return result != null && result.type() == Op.Type.OK;
  }

  private static Op cleanup(Op op) {
    return new Op(
        op.index(), op.time(), op.process(), Op.Type.INVOKE, "release", op.value(), CLEANUP);
  }

  /** Returns whether a release follows an indeterminate operation on the same client. */
  static boolean isCleanup(Op op) {
    return CLEANUP.equals(op.error());
  }

  private static Op unmarked(Op op) {
    var input = new LinkedHashMap<Object, @Nullable Object>();
    if (op.value() instanceof Map<?, ?> fields) {
      input.putAll(fields);
    }
    int owner = input.remove(Lease.NON_HOLDER) instanceof Long id ? id.intValue() : op.process();
    return op.withProcess(owner).withValue(input.isEmpty() ? null : input);
  }

  /** A missing result is passed on, for the harness to report. */
  private static Op marked(Op op, Op result) {
    return result == null ? result : result.withProcess(op.process()).withValue(op.value());
  }

  private static final class Async extends LockClient implements AsyncClient {
    private final AsyncClient async;

    Async(AsyncClient async, int cleanups) {
      super(async, cleanups);
      this.async = async;
    }

    @Override
    public CompletionStage<Op> begin(Op op) {
      if (isMarked(op)) {
        return async.begin(unmarked(op)).thenApply(result -> marked(op, result));
      }
      CompletionStage<Op> stage = async.begin(op);
      return stage
          .handle((result, thrown) ->
              isIndeterminate(result, thrown) ? cleanUp(op, super.cleanups, stage) : stage)
          .thenCompose(Function.identity());
    }

    private CompletionStage<Op> cleanUp(Op op, int left, CompletionStage<Op> original) {
      if (left == 0) {
        return original;
      }
      return CompletableFuture.completedStage(cleanup(op))
          .thenCompose(async::begin)
          .handle((result, thrown) -> isOk(result) ? original : cleanUp(op, left - 1, original))
          .thenCompose(Function.identity());
    }
  }
}
