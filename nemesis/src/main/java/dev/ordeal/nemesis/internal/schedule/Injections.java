package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.FaultResult;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The injections of one {@link ProcedureRun}, with their heals and their results. Times are in
 * nanoseconds. This class is mutable.
 */
public final class Injections {
  /** The injection or the heal of a fault. */
  private record Operation(Fault fault, String f) {}

  /** The latest operation of a fault. */
  private record Latest(InjectionId id, Operation operation, long began) {}

  private final Map<InjectionId, Fault> faults = new HashMap<>();

  /** The injections that are not healed, oldest first. */
  private final List<InjectionId> active = new ArrayList<>();

  /**
   * Those whose heal began under another fault, and has not succeeded. A node may be unable to
   * start during a partition, so they are healed once more.
   */
  private final List<InjectionId> obstructed = new ArrayList<>();

  private final Set<InjectionId> repeated = new HashSet<>();

  /** Those whose injection or heal has thrown. */
  private final Set<InjectionId> failed = new HashSet<>();

  /** Those of main faults that were confirmed. */
  private final Set<InjectionId> confirmed = new HashSet<>();

  /** The kind of each injection of a main fault. */
  private final Map<InjectionId, String> main = new LinkedHashMap<>();

  private final Map<String, List<FaultResult>> results = new HashMap<>();
  private final Map<Fault, Latest> latest = new HashMap<>();
  private final Map<Operation, Long> firstDurations = new HashMap<>();
  private long injected;
  private boolean hasFailedHeal;

  Injections() {}

  /** Adds an injection that is about to begin. */
  void add(InjectionId id, Fault fault, boolean isMain) {
    faults.put(id, fault);
    active.add(id);
    if (isMain) {
      main.put(id, fault.inject());
    }
  }

  /** Returns the active injections of a fault, oldest first. */
  public List<InjectionId> of(Fault fault) {
    return active.stream().filter(id -> fault(id).equals(fault)).toList();
  }

  private Fault fault(InjectionId id) {
    return Objects.requireNonNull(faults.get(id));
  }

  /** Returns the fault of each active injection, oldest first. */
  List<Fault> active() {
    return active.stream().map(this::fault).toList();
  }

  /** Returns the oldest active injection of a fault, whose heal is about to begin. */
  InjectionId heal(Fault fault) {
    InjectionId id = of(fault).get(0);
    active.remove(id);
    if (!active.isEmpty() && !repeated.contains(id)) {
      obstructed.add(id);
    }
    return id;
  }

  /** Makes the obstructed injections active again, and returns their faults, newest first. */
  List<Fault> reopenObstructed() {
    var again = new ArrayList<>(obstructed.stream().map(this::fault).toList());
    Collections.reverse(again);
    active.addAll(obstructed);
    repeated.addAll(obstructed);
    obstructed.clear();
    return again;
  }

  /** Takes note of the invocation of an op of the procedure. */
  void begun(InjectionId id, Op invocation) {
    Fault fault = faults.get(id);
    if (fault != null) {
      var operation = new Operation(fault, invocation.f());
      latest.put(fault, new Latest(id, operation, invocation.time()));
      injected = active.contains(id) ? invocation.time() : injected;
    }
  }

  /** Takes note of the completion of an op of the procedure. */
  void completed(InjectionId id, Op completion) {
    if (EventCodec.failure(completion).isEmpty()) {
      obstructed.remove(id);
    } else {
      failed.add(id);
      hasFailedHeal |= isMain(id) && !active.contains(id) && !obstructed.contains(id);
    }
    Latest own = latest.get(faults.get(id));
    if (own != null && own.id.equals(id)) {
      firstDurations.putIfAbsent(own.operation, completion.time() - own.began);
    }
    String kind = main.get(id);
    if (kind != null) {
      FaultResult result = EventCodec.result(completion.value());
      results.computeIfAbsent(kind, any -> new ArrayList<>()).add(result);
      if (result.probe().isConfirmed()) {
        confirmed.add(id);
      }
    }
  }

  /** Returns whether the heal of an injection has yet to begin. */
  public boolean isActive(InjectionId id) {
    return active.contains(id);
  }

  /** Returns whether an injection is that of a main fault. */
  public boolean isMain(InjectionId id) {
    return main.containsKey(id);
  }

  /**
   * Returns when the latest injection began. A reaction time that counted from its confirmation
   * could be too short, because the cluster already reacts during the probes.
   */
  public long injected() {
    return injected;
  }

  /** Returns whether the latest operation of a fault has thrown, or is the heal of one that has. */
  public boolean hasFailed(Fault fault) {
    return failed.contains(latestId(fault));
  }

  /** Returns whether the latest operation of a fault has failed, or had nothing to heal. */
  boolean hasNoEffect(Fault fault) {
    InjectionId id = latestId(fault);
    return hasFailed(fault) || !(isActive(id) || confirmed.contains(id));
  }

  InjectionId latestId(Fault fault) {
    return latest(fault).id;
  }

  /** Returns when the latest injection or heal of a fault began. */
  public long began(Fault fault) {
    return latest(fault).began;
  }

  /** Returns how long that operation took at first, or 0 if none has completed. */
  long firstDuration(Fault fault) {
    return firstDurations.getOrDefault(latest(fault).operation, 0L);
  }

  private Latest latest(Fault fault) {
    return Objects.requireNonNull(latest.get(fault));
  }

  boolean hasObstructedHeal() {
    return !obstructed.isEmpty();
  }

  /** Returns whether a heal of a main fault under another fault has yet to succeed. */
  public boolean hasObstructedMainHeal() {
    return obstructed.stream().anyMatch(this::isMain);
  }

  /** Returns whether the heal of a main fault has failed, although no other fault was active. */
  boolean hasFailedHeal() {
    return hasFailedHeal;
  }

  /** Returns the results of the injections and heals of the main faults of a kind. */
  public List<FaultResult> results(String kind) {
    return results.getOrDefault(kind, List.of());
  }

  /** Returns whether a main fault of a kind was confirmed. */
  public boolean isConfirmed(String kind) {
    return confirmed.stream().map(main::get).anyMatch(kind::equals);
  }

  /** Returns whether any main fault was confirmed. */
  public boolean haveTakenEffect() {
    return !confirmed.isEmpty();
  }

  /** Returns a kind of main fault that was injected, but never confirmed. */
  public Optional<String> unconfirmedKind() {
    return main.values().stream().filter(kind -> !isConfirmed(kind)).findFirst();
  }
}
