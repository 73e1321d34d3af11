package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.ProbeReport;
import dev.ordeal.checkers.internal.events.RunEvent.FaultResult;
import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/** The nemesis process. Each of its operations completes as {@code info}, even if it throws. */
record NemesisActor(Setup.NemesisCall call) implements Actor {

  @Override
  public Op perform(Op op) {
    try {
      return info(op, call.invoke(op));
    } catch (VirtualMachineError fatal) {
      throw fatal;
    } catch (Throwable thrown) {
      return failed(op, Completions.text(thrown));
    }
  }

  static Op failed(Op op, String text) {
    return info(op, new FaultResult(Impact.failed(text), ProbeReport.NONE).value());
  }

  static Op info(Op op, @Nullable Object value) {
    return new Op(Op.UNPLACED, op.time(), op.process(), Op.Type.INFO, op.f(), value, null);
  }

  @Override
  public void close() {}
}
