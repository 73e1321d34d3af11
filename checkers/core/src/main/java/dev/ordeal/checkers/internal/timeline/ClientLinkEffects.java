package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Withdraws the confirmation of a fault on the clients' links that affected no operation. Traffic
 * on such a link may be only a handshake or a health check, while the operations go another way.
 *
 * <p>A delay must make an operation fail, or take that much longer than its function's fastest. If
 * a delay, a partition or a reset covers all nodes that the clients use, it must affect all
 * operations of some function. A client may leave a single node that is cut off without any sign in
 * the history, so the traffic alone confirms that.
 */
final class ClientLinkEffects {
  private static final String DELAY = "slow";
  private static final Set<String> KINDS = Set.of(DELAY, "partition", "reset");
  private static final String UNAFFECTED =
      "the clients used these links, but their operations were not affected: do they send those"
          + " to another address than node.address()? If this is intended, use .withoutTraffic()";

  private final History history;
  private final ClientFailures failures;
  private final List<String> nodes;
  private final int[] load;

  /** For each function, its shortest successful operation that overlapped no fault. */
  private final Map<String, Long> fastest = new HashMap<>();

  private ClientLinkEffects(History history, List<AppliedFault> faults) {
    this.history = history;
    this.failures = new ClientFailures(history, faults.get(0).began().position());
    this.nodes = ClientNodes.in(history).names();
    this.load = history.invocations().filter(at -> Observers.isLoad(history, at)).toArray();
    var windows = new FaultWindows(faults);
    for (int at : load) {
      if (isOk(at) && !windows.meet(history.time(at), end(at))) {
        fastest.merge(history.f(at), end(at) - history.time(at), Math::min);
      }
    }
  }

  /** Returns the faults, of which those without an effect on the operations are unconfirmed. */
  static List<AppliedFault> require(History history, List<AppliedFault> faults) {
    if (faults.stream().noneMatch(ClientLinkEffects::needsEffect)) {
      return faults;
    }
    var effects = new ClientLinkEffects(history, faults);
    return faults.stream()
        .map(
            fault ->
                needsEffect(fault) && !effects.shows(fault)
                    ? fault.probed(
                        new Probe(Probe.Result.UNCONFIRMED, UNAFFECTED, fault.probe().reported()))
                    : fault)
        .toList();
  }

  private static boolean needsEffect(AppliedFault fault) {
    var links = fault.targets().links();
    return fault.isConfirmed()
        && KINDS.contains(fault.kind())
        && !fault.impact().needsNoTraffic()
        && !links.isEmpty()
        && links.stream().allMatch(FaultTargets.Link::isOfClients);
  }

  private boolean shows(AppliedFault fault) {
    var ends =
        fault.targets().links().stream()
            .flatMap(link -> Stream.of(link.from(), link.to()))
            .collect(Collectors.toSet());
    boolean coversAll = !nodes.isEmpty() && ends.containsAll(nodes);
    boolean isDelay = fault.kind().equals(DELAY);
    if (!isDelay && !coversAll) {
      return true;
    }
    long latency = fault.nanos("latency");
    long least = isDelay ? latency - fault.nanos("jitter") : Long.MAX_VALUE;
    // However large the jitter is, half of the data is delayed by the latency or more.
    long usual = Math.max(least, latency / 2);
    var affected = new HashSet<String>();
    var spared = new HashSet<String>();
    for (int at : load) {
      long start = history.time(at);
      long took = end(at) - start;
      if (!fault.overlaps(start, end(at))) {
        continue;
      }
      String f = history.f(at);
      boolean hasWaited =
          isDelay
              ? took - fastest.getOrDefault(f, 0L) >= usual
              : start <= fault.healing().time() && end(at) >= fault.healing().time();
      if (hasWaited || hasFailed(at)) {
        affected.add(f);
      }
      if (isOk(at)
          && start >= fault.applied().time()
          && end(at) < fault.healing().time()
          && took < least) {
        spared.add(f);
      }
    }
    // A cut between two operations still breaks the idle connections of a pool.
    return (!isDelay && spared.isEmpty())
        || affected.stream().anyMatch(f -> !coversAll || !spared.contains(f));
  }

  private boolean hasFailed(int invocation) {
    int done = history.partner(invocation);
    return done >= 0 && (history.type(done) == Op.Type.INFO || failures.isNew(done));
  }

  private boolean isOk(int invocation) {
    int done = history.partner(invocation);
    return done >= 0 && history.type(done) == Op.Type.OK;
  }

  /** An operation that is in flight has lasted until the last op. */
  private long end(int invocation) {
    int done = history.partner(invocation);
    return history.time(done < 0 ? history.size() - 1 : done);
  }
}
