package dev.ordeal.checkers.internal.recovery;

import dev.ordeal.checkers.Evidence.Span;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How many client operations were attempted, and how many succeeded, while each fault was active.
 *
 * <p>Only the period in which a fault was certainly active is measured: from the completion of its
 * injection until its heal begins. Two rules use the <em>normal latency</em>, which is the 99th
 * percentile of the latency of successful fault-free operations.
 *
 * <p>First, an unsuccessful operation counts only if the fault remained active for longer than the
 * normal latency while the operation could run. A fault that is shorter than that is therefore
 * never reported as an outage. Second, a success does not count if its request was sent before the
 * injection and its response arrived within the normal latency after the injection. Such a response
 * may already have been in flight.
 *
 * @param spells one entry per applied fault, in order
 */
public record Availability(List<Spell> spells) {

  /** Creates an instance with a copy of the list. */
  public Availability {
    spells = List.copyOf(spells);
  }

  /**
   * The period in which one fault was active.
   *
   * @param kind the nemesis function that injected the fault
   * @param id the name of the fault; may be empty
   * @param span the time from the injection to the heal
   * @param functions the attempts and successes of each client function in that time
   * @param error a description of the most frequent error in that time; may be empty
   * @param sequel the outcome of all operations that were invoked after the injection
   */
  public record Spell(
      String kind,
      String id,
      Span span,
      Map<String, Tries> functions,
      String error,
      Sequel sequel) {

    /**
     * Creates an instance with a copy of {@code functions}. The order of the entries is preserved.
     */
    public Spell {
      functions = Collections.unmodifiableMap(new LinkedHashMap<>(functions));
    }

    /**
     * Returns the total numbers of attempted and of successful operations during this fault, summed
     * over the given functions. An empty collection selects all functions.
     */
    public Tries of(Collection<String> some) {
      return functions.entrySet().stream()
          .filter(tries -> some.isEmpty() || some.contains(tries.getKey()))
          .map(Map.Entry::getValue)
          .reduce(new Tries(0, 0), Tries::plus);
    }
  }

  /** The number of operations that were attempted, and the number of those that succeeded. */
  public record Tries(int tried, int ok) {
    /** Returns the sum of these counts and the given ones. */
    public Tries plus(Tries other) {
      return new Tries(tried + other.tried, ok + other.ok);
    }

    /** Returns whether operations were attempted and none succeeded. */
    public boolean isInVain() {
      return tried > 0 && ok == 0;
    }
  }

  /** The outcome of the operations between the injection of a fault and the end of the history. */
  public enum Sequel {
    /** No operation was invoked. */
    SILENCE,
    /** No operation succeeded, and clients stopped before all faults were healed. */
    CUT_OFF,
    /** No operation succeeded, although clients continued after all faults were healed. */
    FAILURE,
    /** An operation succeeded, during the fault or after it. */
    SUCCESS
  }
}
