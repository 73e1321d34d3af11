package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/** Follows the events by which a plan holds back the load. It is mutable. */
final class LoadPause {

  private @Nullable String awaitedFault;
  private @Nullable InjectionId sparseWatch;
  private boolean hasOperation;
  private boolean followsCheck;

  /** Whether the mark of a passed check is in flight. */
  private boolean isMarking;

  void afterCheck() {
    followsCheck = true;
  }

  /** Returns whether nothing but its mark has followed a check that paused the load. */
  boolean followsCheck() {
    return followsCheck;
  }

  boolean isActive() {
    return isMarking || awaitedFault != null || (sparseWatch != null && hasOperation);
  }

  void end() {
    followsCheck = false;
    awaitedFault = null;
    sparseWatch = null;
  }

  void record(Op event) {
    if (!event.isNemesis()) {
      hasOperation |= !event.type().completes() && !Observers.isObservation(event.f());
      return;
    }
    RunEvent decoded = EventCodec.decode(event);
    InjectionId id = EventCodec.id(event);
    followsCheck &= EventCodec.mayHold(event.f(), RunEvent.Recovered.class);
    isMarking = followsCheck && !event.type().completes();
    if (event.type().completes()) {
      if (event.f().equals(awaitedFault) || id.text().equals(awaitedFault)) {
        end();
      }
    } else if (decoded instanceof RunEvent.Step begun && begun.idleUntil().isPresent()) {
      awaitedFault = begun.idleUntil().get();
    } else if (decoded instanceof RunEvent.Watch && id.text().equals(InjectionId.SPARSE_WATCH)) {
      awaitedFault = null;
      sparseWatch = id;
      hasOperation = false;
    } else if (id.equals(sparseWatch)) {
      end();
    }
  }
}
