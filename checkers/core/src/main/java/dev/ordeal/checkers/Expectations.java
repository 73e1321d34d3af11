package dev.ordeal.checkers;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Specifies which functions must succeed, and in which phases, for a run to be conclusive. The
 * expectations are stored with the run.
 *
 * <p>By default, every function that clients invoked must succeed at least once, and a function
 * that they invoked after the final heal must succeed in that phase too. Nothing has to succeed
 * during a fault, because a system may be unavailable then by design. For a system that should stay
 * available, use {@code expects("read", DURING)}, or {@code during("kill")} as the phase if it
 * tolerates crashes but not network partitions.
 *
 * @param phases for each function, the phases in which it must succeed in addition to the default
 * @param exempt the functions that need not succeed at all
 * @param lease the lease that clients hold, if any. Faults must outlast it to test its expiry
 */
public record Expectations(
    Map<String, List<Phase>> phases, Set<String> exempt, Optional<Lease> lease) {
  private static final Expectations STANDARD =
      new Expectations(Map.of(), Set.of(), Optional.empty());

  /**
   * Creates expectations with copies of the given collections. Their iteration order is preserved.
   */
  public Expectations {
    var copy = new LinkedHashMap<String, List<Phase>>();
    phases.forEach((f, all) -> copy.put(f, List.copyOf(all)));
    phases = Collections.unmodifiableMap(copy);
    exempt = Collections.unmodifiableSet(new LinkedHashSet<>(exempt));
  }

  /**
   * Returns the default expectations. Every function that clients invoke must succeed at least
   * once, and must also succeed in the final phase if it is invoked there. The default declares no
   * lease. If clients hold one, such as an expiring lock, declare it with {@link #expects(Lease)},
   * because faults must outlast the lease to test its expiry.
   */
  public static Expectations standard() {
    return STANDARD;
  }

  /** Returns a copy in which function {@code f} must also succeed in each of the given phases. */
  public Expectations expects(String f, Phase... more) {
    var all = new LinkedHashMap<>(phases);
    var ofThis = new LinkedHashSet<>(phases.getOrDefault(f, List.of()));
    ofThis.addAll(List.of(more));
    all.put(f, List.copyOf(ofThis));
    return new Expectations(all, exempt, lease);
  }

  /**
   * Returns a copy in which function {@code f} need not succeed at all. By default, a run in which
   * a function never succeeds is inconclusive.
   */
  public Expectations expectsNothingOf(String f) {
    var all = new LinkedHashMap<>(phases);
    all.remove(f);
    var more = new LinkedHashSet<>(exempt);
    more.add(f);
    return new Expectations(all, more, lease);
  }

  /**
   * Returns a copy of these expectations that declares that clients hold the given lease, such as
   * an expiring lock. Faults must outlast the lease to test its expiry.
   */
  public Expectations expects(Lease held) {
    return new Expectations(phases, exempt, Optional.of(held));
  }
}
