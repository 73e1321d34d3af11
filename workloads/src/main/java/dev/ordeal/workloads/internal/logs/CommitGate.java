package dev.ordeal.workloads.internal.logs;

import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps the group from overwriting a committed offset that may be lost. The group makes one commit
 * at a time. A member may commit only after its own read of the committed offsets, which must have
 * begun after the last commit, the last fault, and the last read that lacked a commit. If commits
 * are lost, the group thus stops committing, and the final phase finds the loss.
 *
 * <p>A crash may still meet a commit in flight, which the client may retry after the restart. So a
 * commit spares the keys of the latest acknowledged one, and the next read shows both. The offsets
 * of a key only increase, so each identifies its commit.
 *
 * @param byKey the commits of each key
 * @param spared the keys of the latest acknowledged commit
 * @param inFlight the offsets of the commit in flight; empty if there is none
 * @param reads when each process began its last read, if that read may still admit a commit
 */
record CommitGate(
    List<String> keys,
    Map<String, Offsets> byKey,
    Set<String> spared,
    Map<String, Long> inFlight,
    Map<Integer, Long> reads) {

  /**
   * The commits of one key.
   *
   * @param requested the offset of the last one
   * @param acknowledged the offset of the last successful one
   * @param open the offsets of the unsuccessful ones, which may take effect at any time
   */
  record Offsets(long requested, long acknowledged, Set<Long> open) {
    static final Offsets NONE = new Offsets(0, 0, Set.of());

    Offsets after(long offset, Op.Type outcome) {
      if (outcome == Op.Type.OK) {
        return new Offsets(offset, offset, open);
      }
      var all = new HashSet<>(open);
      all.add(offset);
      return new Offsets(offset, acknowledged, all);
    }

    boolean hasReplaced(long read) {
      return read < acknowledged && !open.contains(read);
    }
  }

  static CommitGate of(List<String> keys) {
    return new CommitGate(keys, Map.of(), Set.of(), Map.of(), Map.of());
  }

  /** Returns those of some offsets that a process may commit after its successful read. */
  Map<String, Long> admit(int process, Map<String, Long> offsets, Context context) {
    Long read = reads.get(process);
    boolean canSpare = keys.size() > 1;
    // A fault may wait for a commit, so commits continue during an injection if they hide nothing.
    boolean continues = context.disturbed() == context.time() && (canSpare || spared.isEmpty());
    if (read == null || !inFlight.isEmpty() || !(read > context.disturbed() || continues)) {
      return Map.of();
    }
    var admitted = new TreeMap<>(offsets);
    admitted.entrySet().removeIf(one -> one.getValue() <= known(one.getKey()).requested);
    if (canSpare) {
      admitted.keySet().removeAll(spared);
      if (admitted.size() == keys.size()) {
        // The next commit needs a key.
        admitted.pollLastEntry();
      }
    }
    return admitted;
  }

  CommitGate after(Op event) {
    return switch (event.f()) {
      case "commit" -> afterCommit(event);
      case "committed" -> new CommitGate(keys, byKey, spared, inFlight, readsAfter(event));
      default -> this;
    };
  }

  private Offsets known(String key) {
    return byKey.getOrDefault(key, Offsets.NONE);
  }

  private CommitGate afterCommit(Op event) {
    if (!event.type().completes()) {
      return new CommitGate(keys, byKey, spared, LogSteps.offsets(event.value()), reads);
    }
    var all = new HashMap<>(byKey);
    inFlight.forEach((key, offset) -> all.put(key, known(key).after(offset, event.type())));
    Set<String> latest = event.type() == Op.Type.OK ? inFlight.keySet() : spared;
    return new CommitGate(keys, all, latest, Map.of(), Map.of());
  }

  private Map<Integer, Long> readsAfter(Op event) {
    if (event.type() == Op.Type.OK) {
      Map<String, Long> offsets = LogSteps.offsets(event.value());
      return keys.stream().anyMatch(key -> known(key).hasReplaced(offsets.getOrDefault(key, 0L)))
          ? Map.of()
          : reads;
    }
    var all = new HashMap<>(reads);
    all.compute(event.process(), (any, old) -> event.type().completes() ? null : event.time());
    return all;
  }
}
