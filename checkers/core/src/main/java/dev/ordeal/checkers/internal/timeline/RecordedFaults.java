package dev.ordeal.checkers.internal.timeline;

import static java.util.stream.Collectors.toSet;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Infers which nemesis functions of an imported history inject faults and which heal them. Such a
 * history does not declare this, so the names and the order of the functions are used.
 *
 * <p>Some pairs are ambiguous, such as {@code start} and {@code stop}: a partition nemesis injects
 * its fault with {@code start}, and a process nemesis with {@code stop}. The function that occurs
 * first is then taken to inject the fault, unless it is the only heal of another fault. If only one
 * of the pair occurs, and only after all client operations, it is treated as a heal without a
 * fault.
 */
public final class RecordedFaults implements FaultRoles {
  /** The maximum number of nemesis functions; further ones are ignored. */
  private static final int FUNCTIONS_MAX = 100;

  private final Map<String, FaultName> names = new LinkedHashMap<>();

  /** Maps each injecting function to one that heals it, or to an empty string. */
  private final Map<String, String> kinds = new LinkedHashMap<>();

  /** Maps each other function to the kinds of fault that it heals. */
  private final Map<String, Set<String>> healed = new HashMap<>();

  private final PlannedRoles planned;
  private final RecordedTargets targets;
  private int last = -1;

  /** Infers the roles of the functions of this history's nemesis. */
  public RecordedFaults(History history) {
    planned = new PlannedRoles(history);
    var late = new HashSet<String>();
    // A start of all nodes is no fault, even if none of them was killed.
    var ofAllNodes = new HashSet<String>();
    for (Op op : Events.ops(history)) {
      last = op.index();
      if (names.size() < FUNCTIONS_MAX && !names.containsKey(op.f())) {
        names.put(op.f(), FaultName.of(op.f()));
        late.add(op.f());
        if (op.f().equals("start") && "all".equals(op.value())) {
          ofAllNodes.add(op.f());
        }
      }
      if (last + 1 < history.size() && history.process(last + 1) != Op.NEMESIS) {
        late.clear();
      }
    }
    names.forEach((f, name) -> {
      boolean isHealOnly =
          name.isVague() && (late.contains(f) || ofAllNodes.contains(f)) && !isUndone(name);
      boolean mayInject = !planned.heals(f) && !EventCodec.isMark(f);
      if (planned.injects(f) || (mayInject && isFault(f, history) && !isHealOnly)) {
        kinds.put(f, "");
      }
    });
    for (String f : names.keySet()) {
      if (!begins(f) && !EventCodec.isMark(f)) {
        healed.put(f, kinds.keySet().stream().filter(kind -> heals(f, kind)).collect(toSet()));
      }
    }
    kinds.replaceAll((kind, none) -> healer(kind));
    kinds.forEach((kind, healer) -> {
      if (healer.isEmpty() && name(kind).isMomentary() && !planned.injects(kind)) {
        healed.put(kind, Set.of(kind));
      }
    });
    targets = new RecordedTargets(history, healed);
  }

  /** If several functions heal a kind, returns the first that occurs after it. */
  private String healer(String kind) {
    var order = new ArrayList<>(names.keySet());
    Collections.rotate(order, -order.indexOf(kind));
    return order.stream().filter(f -> ends(f, kind)).findFirst().orElse("");
  }

  private boolean isUndone(FaultName name) {
    return names.values().stream().anyMatch(other -> other.ends(name));
  }

  private boolean isFault(String f, History history) {
    FaultName name = name(f);
    if (name.isHarmless()) {
      return false;
    }
    if (names.values().stream().anyMatch(other -> other.namesAndEnds(name))) {
      return true;
    }
    var ended =
        kinds.keySet().stream()
            .filter(kind -> name.ends(name(kind)) || name.startsWhatWasStopped(name(kind)))
            .toList();
    if (!ended.isEmpty() && name.isVague()) {
      return beginsFault(f, ended, history);
    }
    return ended.isEmpty() && !name.onlyEnds();
  }

  /**
   * Returns whether a bare {@code start} or {@code stop} injects a fault, although its name could
   * also heal the given kinds. It does if its first operation reports a partition, or if other
   * functions heal those kinds. One that only repeats such a heal needs a heal of its own to count.
   */
  private boolean beginsFault(String f, List<String> ended, History history) {
    var functions = new ArrayList<String>();
    for (Op op : Events.ops(history)) {
      functions.add(op.f());
      if (op.f().equals(f) && isPartition(op.value())) {
        return true;
      }
    }
    int first = functions.indexOf(f);
    for (String kind : ended) {
      int injected = functions.subList(0, first).lastIndexOf(kind);
      boolean isHealedByOther =
          IntStream.range(injected + 1, functions.size())
              .takeWhile(at -> !functions.get(at).equals(kind))
              .filter(at -> !functions.get(at).equals(f) && (at > first || isUndone(name(f))))
              .anyMatch(at -> name(functions.get(at)).ends(name(kind)));
      if (name(kind).isVague() || !isHealedByOther) {
        return false;
      }
    }
    return true;
  }

  /** Jepsen's partitioner returns {@code [:isolated grudge]}, and formerly {@code "Cut off …"}. */
  private static boolean isPartition(@Nullable Object result) {
    return result instanceof List<?> parts
        ? !parts.isEmpty() && "isolated".equals(parts.get(0))
        : result instanceof String text && text.startsWith("Cut off ");
  }

  /** Maps each injecting function to one that heals it, or to an empty string if none does. */
  public Map<String, String> kinds() {
    return kinds;
  }

  /** Returns the nemesis functions that are neither recognised faults nor known to be harmless. */
  public List<String> others() {
    return names.entrySet().stream()
        .filter(each -> !begins(each.getKey()) && !each.getValue().isHarmless())
        .map(Map.Entry::getKey)
        .filter(f -> !EventCodec.mayHold(f, HealAll.class) && !EventCodec.isMark(f))
        .toList();
  }

  /** Returns the kinds of fault that end as soon as they are injected. */
  public Set<String> momentary() {
    return kinds.keySet().stream().filter(kind -> ends(kind, kind)).collect(toSet());
  }

  @Override
  public boolean begins(String f) {
    return kinds.containsKey(f);
  }

  @Override
  public boolean ends(String f, String kind) {
    return healed.getOrDefault(f, Set.of()).contains(kind);
  }

  private boolean heals(String f, String kind) {
    if (planned.heals(f)) {
      return planned.heals(f, kind);
    }
    FaultName fault = name(kind);
    return ends(f, fault)
        || (name(f).isGeneral()
            && names.keySet().stream().noneMatch(other -> !begins(other) && ends(other, fault)));
  }

  /**
   * A function that contains the whole name of one fault heals no other, even with a similar name.
   */
  private boolean ends(String f, FaultName fault) {
    boolean isNamed = kinds.keySet().stream().anyMatch(other -> name(f).namesAndEnds(name(other)));
    return isNamed ? name(f).namesAndEnds(fault) : name(f).ends(fault);
  }

  private FaultName name(String f) {
    return names.getOrDefault(f, FaultName.NONE);
  }

  @Override
  public Set<String> nodes(History history, int invocation) {
    return targets.of(invocation, begins(history.f(invocation)));
  }

  /**
   * A {@code heal} that is the last nemesis operation, or begins a final phase, heals all faults.
   */
  @Override
  public boolean endsAll(History history, int at) {
    boolean isLast = at == last || history.partner(at) == last;
    return EventCodec.mayHold(history.f(at), HealAll.class)
        && (isLast || FinalHeal.of(history.get(at)).isPresent());
  }

  /**
   * Some tools record a nemesis operation once and never report its completion. The importer then
   * completes it without a value when the next one begins, or leaves it open. Such an operation
   * counts as done at its invocation.
   */
  @Override
  public int done(History history, int invocation) {
    int report = history.partner(invocation);
    int next = report + 1;
    boolean isImplied =
        report >= 0
            && next < history.size()
            && history.process(next) == Op.NEMESIS
            && history.time(next) == history.time(report)
            && history.value(report) == null
            && EventCodec.id(history.get(invocation)).isEmpty();
    return report < 0 || isImplied ? invocation : report;
  }
}
