package dev.ordeal.nemesis.internal.catalogue;

import dev.ordeal.nemesis.Fault;
import java.util.List;

/** The faults that a named plan has derived from the services of a stack. */
public interface StackFaults {
  /** A plan that has been fitted to a stack. */
  interface Fitted {
    StackFaults derived();
  }

  /** Returns each of the faults once. */
  List<Fault> faults();
}
