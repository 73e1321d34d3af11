package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.harness.client.RpcException;
import dev.ordeal.harness.client.internal.ThrownCause;
import dev.ordeal.harness.client.internal.ThrownText;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.secrets.Secrets;
import org.jspecify.annotations.Nullable;

/** Converts the return values and exceptions of clients to completions. */
final class Completions {

  private Completions() {}

  /** Returns a client's result after checking that it is a completion of the given op. */
  static Op checked(Op op, @Nullable Op completion, Object client) {
    if (completion == null
        || completion.type() == Op.Type.INVOKE
        || completion.process() != op.process()
        || !completion.f().equals(op.f())) {
      throw new ClientContractException(
          "the client %s returned %s for %s: it must return op.ok(..), op.fail(..) or op.info(..)"
              .formatted(client.getClass().getName(), completion, op));
    }
    // The outcome, the cause and the result decide the verdict, and stay as they are.
    return completion.error() instanceof String why
        ? new Op(
            completion.index(),
            completion.time(),
            completion.process(),
            completion.type(),
            completion.f(),
            completion.value(),
            Secrets.redact(why),
            completion.cause())
        : completion;
  }

  /** Returns {@code fail} for a definite {@link RpcException}, and {@code info} for any other. */
  static Op thrown(Op op, Throwable thrown) {
    Throwable cause = ThrownText.unwrapped(thrown);
    if (cause instanceof VirtualMachineError fatal) {
      throw fatal;
    }
    if (cause instanceof ClientContractException broken) {
      throw broken;
    }
    var failureCause = ThrownCause.of(cause).orElse(FailureCause.ERROR);
    return cause instanceof RpcException rpc && rpc.definite()
        ? op.fail(failureCause, text(rpc))
        : op.info(failureCause, ThrownText.of(cause, failureCause));
  }

  /** Formats an exception as one line. */
  static String text(Throwable thrown) {
    return ThrownText.of(thrown);
  }
}
