package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Qualifies the valid verdict of a trial with a custom model, if it could not have shown that a
 * crash damaged some keys. A key is <em>unobserved</em> if an operation on it succeeded before a
 * crash, and none after that crash.
 *
 * <p>A workload that moves on to new keys leaves many of them unobserved by design. They are only
 * listed as not tested, provided that the newest key before some crash was observed: a crash loses
 * the latest writes first. A workload with a fixed set of keys must observe each one that it still
 * uses.
 */
final class UnobservedKeys {
  /** The positions of the events of one key. */
  private static final class Use {
    final Object key;
    final int firstInvocation;
    int lastInvocation;
    int firstSuccess = Integer.MAX_VALUE;

    /** The last invocation that succeeded. */
    int lastSuccess = -1;

    Use(Object key, int firstInvocation) {
      this.key = key;
      this.firstInvocation = firstInvocation;
    }
  }

  private final List<AppliedFault> crashes;
  private final List<Use> uses;

  private UnobservedKeys(History history, Model<?> model) {
    crashes =
        FaultTimeline.inferred(history).faults().stream()
            .filter(one -> one.isCrash() && one.isConfirmed())
            .toList();
    var byKey = new LinkedHashMap<Object, Use>();
    for (int at : history.invocations().filter(one -> model.knows(history.f(one))).toArray()) {
      boolean isOk = history.outcome(at) == Op.Type.OK;
      Object result = isOk ? history.value(history.partner(at)) : null;
      Object key =
          model
              .key(new Call(history.process(at), history.f(at), history.value(at), isOk, result))
              .orElse(null);
      if (key != null) {
        Use use = byKey.computeIfAbsent(key, any -> new Use(any, at));
        use.lastInvocation = at;
        use.firstSuccess =
            isOk ? Math.min(use.firstSuccess, history.partner(at)) : use.firstSuccess;
        use.lastSuccess = isOk ? at : use.lastSuccess;
      }
    }
    uses = List.copyOf(byKey.values());
  }

  static Verdict qualify(History history, Model<?> model, Verdict verdict) {
    if (FinalHeal.in(history).isEmpty()) {
      return verdict;
    }
    var keys = new UnobservedKeys(history, model);
    var crashes =
        keys.crashes.stream().map(one -> one.applied().position()).collect(Collectors.toSet());
    return keys.qualify(verdict).withEvidence(OverwrittenKeys.in(history, model, crashes));
  }

  private Verdict qualify(Verdict verdict) {
    var exposed = uses.stream().filter(use -> crashAfter(use).isPresent()).toList();
    var unobserved = exposed.stream().filter(this::isUnobserved).toList();
    if (unobserved.isEmpty()) {
      return verdict;
    }
    var newest = newest(exposed);
    Optional<Use> required =
        newest.stream().allMatch(this::isUnobserved)
            ? Optional.of(newest.get(newest.size() - 1))
            : unobserved.stream().filter(this::isStillUsed).findFirst();
    String text =
        ("No operation succeeded after a crash on %d of the %d keys that were used before it,"
                + " such as key %s: read each key in the final generator.")
            .formatted(
                unobserved.size(),
                exposed.size(),
                Notation.value(required.orElse(unobserved.get(0)).key));
    return verdict.withEvidence(
        required.isPresent()
            ? Evidence.missing(Gap.Cause.FINAL_STATE_UNKNOWN, "keys", text)
            : Evidence.noting(Evidence.NoteKind.UNTESTED, List.of(text)));
  }

  private boolean isUnobserved(Use use) {
    return use.lastSuccess < crashAfter(use).orElseThrow().applied().position();
  }

  /** Returns, for each crash, the key whose first success was the last before it. */
  private List<Use> newest(List<Use> exposed) {
    var byCrash = new TreeMap<Integer, Use>();
    for (Use use : exposed) {
      byCrash.merge(
          crashAfter(use).orElseThrow().began().position(),
          use,
          (one, other) -> one.firstSuccess > other.firstSuccess ? one : other);
    }
    return List.copyOf(byCrash.values());
  }

  /** Returns the first crash that could have damaged a key. */
  private Optional<AppliedFault> crashAfter(Use use) {
    return crashes.stream().filter(one -> one.began().position() > use.firstSuccess).findFirst();
  }

  /** Returns whether clients kept trying a key after its crash, and began no new key. */
  private boolean isStillUsed(Use use) {
    int crash = crashAfter(use).orElseThrow().began().position();
    return use.lastInvocation > crash && uses.get(uses.size() - 1).firstInvocation < crash;
  }
}
