package dev.ordeal.harness.client.http;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.ErrorCodes;
import dev.ordeal.harness.client.RpcException;
import dev.ordeal.harness.client.internal.ThrownCause;
import dev.ordeal.harness.client.internal.ThrownText;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.io.IOException;

/**
 * Wraps an HTTP client whose operations may each send several requests, and checks the result of an
 * operation against all of them. If an earlier request may have changed the server's state and a
 * later one fails, the operation is recorded as {@code info} (indeterminate) instead of {@code
 * fail}.
 */
final class HttpProcess implements Client {
  private static final String EARLIER = "; an earlier request may have taken effect";

  private final HttpSession session;
  private final Client client;

  HttpProcess(HttpSession session, Client client) {
    this.session = session;
    this.client = client;
  }

  @Override
  public Op invoke(Op op) throws Exception {
    OperationLog log = session.begin(op);
    Op result;
    try {
      result = client.invoke(op);
    } catch (ClientContractException | InterruptedException passed) {
      throw passed;
    } catch (Exception thrown) {
      throw checked(thrown, log);
    }
    return result == null ? result : checked(op, result, log);
  }

  private static Op checked(Op op, Op result, OperationLog log) throws RpcException {
    if (result.type() == Op.Type.FAIL && !log.mayFail()) {
      return op.info(OperationLog.afterSending(result.cause()), result.error() + EARLIER);
    }
    if (result.type() != Op.Type.OK) {
      return result;
    }
    if (Boolean.FALSE.equals(result.value()) && log.hasIndeterminateAttempt()) {
      return op.info(FailureCause.NO_RESPONSE, "the result was false" + EARLIER);
    }
    var ignored = log.notFound().filter(response -> !response.wasInspected());
    if (ignored.isPresent()) {
      throw unhandled(ignored.get(), FailureCause.ERROR, "ignored it", log);
    }
    return result;
  }

  private static Exception checked(Exception thrown, OperationLog log) {
    if (thrown instanceof RpcException rpc) {
      return rpc.definite() && !log.mayFail() ? indeterminate(rpc, rpc.code()) : rpc;
    }
    var notFound = log.notFound();
    if (thrown instanceof RuntimeException && notFound.isPresent()) {
      var cause =
          ThrownCause.of(thrown)
              .filter(FailureCause.CLIENT_DEFECT::equals)
              .orElse(FailureCause.ERROR);
      return unhandled(notFound.get(), cause, "threw " + ThrownText.of(thrown, cause), log);
    }
    // Outcomes would record a refused connection of another library as a failure.
    boolean isUnsent = ThrownCause.of(thrown).filter(FailureCause.NOT_SENT::equals).isPresent();
    return !log.mayFail() || (isUnsent && log.mayHaveChanged())
        ? indeterminate(thrown, ErrorCodes.CRASH)
        : thrown;
  }

  private static RpcException indeterminate(Exception thrown, int code) {
    var cause = OperationLog.afterSending(ThrownCause.of(thrown).orElse(FailureCause.ERROR));
    return new RpcException(false, code, cause, ThrownText.of(thrown, cause) + EARLIER);
  }

  private static RpcException unhandled(
      HttpAnswer notFound, FailureCause cause, String reaction, OperationLog log) {
    return new RpcException(
        !log.mayHaveChanged(),
        notFound.status(),
        cause,
        "%s, and the client %s; return null for missing data, or lost data goes unnoticed"
            .formatted(notFound.describe(), reaction));
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
