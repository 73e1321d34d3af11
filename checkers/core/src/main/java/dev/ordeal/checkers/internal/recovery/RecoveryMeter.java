package dev.ordeal.checkers.internal.recovery;

import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Recovery.Healed;
import dev.ordeal.checkers.Recovery.OfKind;
import dev.ordeal.checkers.Recovery.Outage;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Computes the {@link Recovery} metrics in one pass over a history. Each fault is tracked from its
 * injection to the first success after its heal.
 */
public final class RecoveryMeter {
  private final History history;
  private final List<AppliedFault> injections;
  private final FaultWindows windows;
  private final List<FaultWatch> watches = new ArrayList<>();

  /** The position of the final heal's invocation, or the size of the history. */
  private final int mainEnd;

  private final Outages outages = new Outages();
  private final Throughput throughput = new Throughput();
  private final LoadCount baseline = new LoadCount();
  private final LoadCount underFaults = new LoadCount();
  private final Map<String, LoadCount> loadByFault = new LinkedHashMap<>();
  private final List<FaultWatch> active = new ArrayList<>();
  private final List<FaultWatch> awaiting = new ArrayList<>();
  private int inFlight;
  private long firstRequestAt = -1;
  private long lastRequested;
  private final boolean hasSeveralNodes;

  /**
   * Whether an operation of the final phase has succeeded on one of several nodes. From then on
   * clients poll only the nodes that fail, such as a standby, which says nothing about the cluster.
   */
  private boolean isBack;

  private RecoveryMeter(FaultTimeline timeline, boolean hasSeveralNodes) {
    this.hasSeveralNodes = hasSeveralNodes;
    this.history = timeline.history();
    this.injections = timeline.faults();
    this.windows = timeline.windows();
    this.mainEnd = timeline.endOfMainPhase();
    injections.forEach(one -> watches.add(new FaultWatch(one, windows)));
  }

  /** Returns the metrics of the whole cluster, without those of its nodes. */
  public static Recovery measure(FaultTimeline timeline, boolean hasSeveralNodes) {
    return new RecoveryMeter(timeline, hasSeveralNodes).measure();
  }

  private Recovery measure() {
    int next = 0;
    for (int at = 0; at < history.size(); at++) {
      if (next < watches.size() && injections.get(next).began().position() == at) {
        begin(watches.get(next++));
      } else if (Observers.isLoad(history, at)) {
        client(at);
      } else if (history.process(at) == Op.NEMESIS) {
        end(at);
      }
      if (at == mainEnd && inFlight == 0) {
        outages.pause(lastRequested);
      }
    }
    long last = history.size() == 0 ? 0 : history.time(history.size() - 1);
    lastRequested = inFlight > 0 ? last : lastRequested;
    outages.pause(lastRequested);
    long endOfMain = mainEnd < history.size() ? history.time(mainEnd) : last;
    long firstFault = injections.isEmpty() ? last : injections.get(0).began().time();
    throughput.complete(
        windows.faultFreeUntil(Math.max(0, firstRequestAt)),
        windows.faultFreeUntil(firstFault),
        windows.faultFreeUntil(endOfMain));
    return recovery();
  }

  private void begin(FaultWatch fault) {
    active.add(fault);
    outages.injected(fault);
  }

  private void end(int at) {
    active.removeIf(fault -> {
      boolean ends = fault.injection().healed().position() == at;
      if (ends) {
        awaiting.add(fault);
        if (inFlight > 0) {
          fault.onRequest(history.time(at));
        }
      }
      return ends;
    });
  }

  private void client(int at) {
    long time = history.time(at);
    lastRequested = time;
    if (history.type(at) == Type.INVOKE) {
      firstRequestAt = firstRequestAt < 0 ? time : firstRequestAt;
      inFlight++;
      if (!isBack) {
        outages.onRequest(time);
      }
      awaiting.forEach(fault -> fault.onRequest(time));
      if (at < mainEnd) {
        load(at);
      }
      return;
    }
    inFlight--;
    if (history.type(at) == Type.OK) {
      isBack |= hasSeveralNodes && at > mainEnd;
      outages.ok(time, inFlight > 0 && !isBack);
      awaiting.forEach(fault -> fault.ok(time, at));
      awaiting.clear();
      if (active.isEmpty() && at < mainEnd) {
        throughput.ok(windows.faultFreeUntil(time), time, at);
      }
    }
  }

  private void load(int invocation) {
    if (active.isEmpty()) {
      baseline.add(history, invocation);
      return;
    }
    underFaults.add(history, invocation);
    active.forEach(fault -> fault.load().add(history, invocation));
    active.stream()
        .map(fault -> fault.injection().kind())
        .distinct()
        .forEach(kind ->
            loadByFault.computeIfAbsent(kind, any -> new LoadCount()).add(history, invocation));
  }

  private Recovery recovery() {
    var faults = new ArrayList<Healed>();
    for (FaultWatch fault : watches) {
      boolean isHealedInMain = fault.injection().healed().position() < mainEnd;
      faults.add(
          fault.summarize(
              isHealedInMain ? Optional.of(throughput) : Optional.empty(), lastRequested));
    }
    var kinds = new LinkedHashMap<String, OfKind>();
    faults.forEach(fault -> kinds.computeIfAbsent(fault.kind(), kind -> ofKind(kind, faults)));
    OptionalDouble rate = throughput.perSecond();
    return new Recovery(
        baseline.load(),
        underFaults.load(),
        rate,
        throughput.window(),
        outages.longest(),
        faults,
        kinds,
        Map.of());
  }

  private OfKind ofKind(String kind, List<Healed> all) {
    var faults = all.stream().filter(fault -> fault.kind().equals(kind)).toList();
    var first = faults.stream().flatMap(fault -> fault.firstOk().stream()).toList();
    var regained = faults.stream().flatMap(fault -> fault.throughput().stream()).toList();
    Optional<Outage> longest =
        faults.stream()
            .flatMap(fault -> fault.longest().stream())
            .reduce((a, b) -> b.length().compareTo(a.length()) > 0 ? b : a);
    return new OfKind(
        faults.size(),
        (int) faults.stream().filter(fault -> fault.healed().isPresent()).count(),
        loadByFault.getOrDefault(kind, new LoadCount()).load(),
        longest,
        first.size(),
        first.stream().map(Recovery.Comeback::after).max(Duration::compareTo),
        regained.size(),
        regained.stream().map(Recovery.Comeback::after).max(Duration::compareTo));
  }
}
