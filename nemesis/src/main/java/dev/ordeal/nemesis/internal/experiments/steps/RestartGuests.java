package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Admit;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Inject;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Sharing;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Strike;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Wait;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.faults.ProcessFaults;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holds one action at the request of each guest, so that one kill or stop meets them all.
 *
 * <p>Only a request for which a client waits qualifies, and only while other actions succeed. To
 * hold background work could hide the host's bug, because it may be the early acknowledgement of
 * the host's work. It would also lack the backlog that its own stop needs.
 *
 * <p>An operation may also wait for a lock or for a busy machine, so each request is first held and
 * released, to show the cause. Only then are the guests' requests kept, so that none times out
 * meanwhile. The last one of an action is kept first, because an earlier one may hold a lock. This
 * class is mutable.
 */
final class RestartGuests implements Guests {
  private enum Stage {
    BEGINNING,
    /** The hold of a candidate has caught nothing yet. */
    CATCHING,
    /** The latest hold has caught a request, and other actions must show that they pass it. */
    PASSING,
    /** The candidate's first request was released, which must let a waiting operation end. */
    RELEASING
  }

  /** A candidate, and the operations that its hold keeps waiting. */
  private record Guest(
      Procedure procedure, Admit own, Fault hold, Fault holdOfAll, List<Long> operations) {}

  private final Procedure host;
  private final Deque<Procedure> untried;
  private final LinkRequests requests;
  private final ClientRequests known;
  private final WaitingOperations operations = new WaitingOperations();

  /** The guests whose requests are known to keep a client waiting, and are not held yet. */
  private final Deque<Guest> qualified = new ArrayDeque<>();

  private final List<Guest> admitted = new ArrayList<>();
  private Optional<Guest> candidate = Optional.empty();
  private Stage stage = Stage.BEGINNING;
  private String node = "";
  private long deadline;

  /** The operations that waited while the candidate's first request was held. */
  private List<Long> released = List.of();

  private boolean holdsRetries;
  private boolean hasStruck;

  RestartGuests(
      Procedure host, List<Procedure> candidates, LinkRequests requests, ClientRequests known) {
    this.host = host;
    this.untried = new ArrayDeque<>(candidates);
    this.requests = requests;
    this.known = known;
  }

  @Override
  public List<Instruction> at(Sharing point, Optional<String> sender, Context context) {
    if (point instanceof Strike strike) {
      return strike(strike);
    } else if (!(point instanceof Admit)) {
      return admitted.stream().map(RestartGuests::release).toList();
    }
    return switch (stage) {
      case BEGINNING -> {
        node = sender.orElseThrow();
        yield hasUntried() ? awaitPassing(point, context) : List.of();
      }
      case CATCHING -> {
        if (isHeld(candidate.orElseThrow().own, requests.held())) {
          yield awaitPassing(point, context);
        }
        // On a busy machine, the actions that would send the request take longer too.
        long limit = deadline + (operations.areOvertaken() ? 0 : Instruction.BRIEFLY.toNanos());
        yield context.time() < limit
            ? List.of(POLL, point)
            : proceed(point, context, operations.areOvertaken());
      }
      case PASSING -> {
        if (!operations.areOvertaken()) {
          yield context.time() < deadline ? List.of(POLL, point) : proceed(point, context, false);
        }
        var waiting = operations.claim();
        if (candidate.isPresent() && !waiting.isEmpty()) {
          if (!known.isAwaited(candidate.get().own.request())) {
            released = waiting;
            stage = Stage.RELEASING;
            deadline = context.time() + Instruction.BRIEFLY.toNanos();
            yield List.of(release(candidate.get()), point);
          }
          candidate.get().operations.addAll(waiting);
          admitted.add(candidate.get());
          candidate = Optional.empty();
        }
        yield proceed(point, context, true);
      }
      case RELEASING -> {
        if (operations.hasAnyResult(released)) {
          known.confirm(candidate.orElseThrow().own.request());
          qualified.add(candidate.get());
          candidate = Optional.empty();
        } else if (operations.isAnyInFlight(released) && context.time() < deadline) {
          yield List.of(POLL, point);
        }
        yield proceed(point, context, true);
      }
    };
  }

  private boolean hasUntried() {
    untried.removeIf(one -> !known.isSuitable(one.admission().orElseThrow().request()));
    return !untried.isEmpty();
  }

  private List<Instruction> awaitPassing(Sharing point, Context context) {
    stage = Stage.PASSING;
    operations.mark();
    deadline = context.time() + Instruction.BRIEFLY.toNanos();
    return List.of(POLL, point);
  }

  /**
   * Dismisses a candidate that was not admitted, and tries the next one.
   *
   * @param areActionsPassing false if a lock stops them, or if all clients or connections are held
   */
  private List<Instruction> proceed(Sharing point, Context context, boolean areActionsPassing) {
    var steps = new ArrayList<Instruction>();
    if (candidate.isPresent()) {
      Instruction release = dismiss(candidate.get());
      if (stage != Stage.RELEASING) {
        steps.add(release);
      }
    }
    candidate = areActionsPassing ? nextCandidate() : Optional.empty();
    candidate.ifPresent(one -> steps.addAll(catching(one, point, context)));
    return steps;
  }

  private Optional<Guest> nextCandidate() {
    while (hasUntried()) {
      Guest guest = atNode(untried.remove());
      if (!known.isAwaited(guest.own.request())) {
        return Optional.of(guest);
      }
      qualified.add(guest);
    }
    return Optional.ofNullable(qualified.pollLast());
  }

  private List<Instruction> catching(Guest guest, Sharing point, Context context) {
    stage = Stage.CATCHING;
    operations.mark();
    deadline = context.time() + guest.own.request().usualWait().toNanos();
    return List.of(new Inject(guest.hold, Set.of(Mode.AUXILIARY)), POLL, point);
  }

  private Guest atNode(Procedure procedure) {
    Admit own = procedure.admission().orElseThrow();
    var ofNode = new Admit(own.fault(), own.request().sentBy(node), own.isResponse());
    return new Guest(procedure, own, ofNode.hold(), ofNode.holdOfAll(), new ArrayList<>());
  }

  private Instruction dismiss(Guest guest) {
    known.miss(guest.own.request());
    return release(guest);
  }

  private static Instruction release(Guest guest) {
    return new Heal(guest.hold, true);
  }

  private boolean isHeld(Admit own, List<LinkRequests.Held> held) {
    return held.stream()
        .anyMatch(one ->
            one.link().from().equals(node)
                && one.name().equals(own.request().name())
                && one.isResponse() == own.isResponse());
  }

  /**
   * A sender may have given up its request by now. If the host's has, it catches another without
   * the guests, whose locks may be in its way. On a busy machine, a sender may also give up while
   * its kill is in flight, so the retries of the guests are held first.
   */
  private List<Instruction> strike(Strike point) {
    if (stage == Stage.BEGINNING) {
      return List.of();
    } else if (!holdsRetries
        && !admitted.isEmpty()
        && host.kind().equals(ProcessFaults.KILL.name())) {
      holdsRetries = true;
      var holds = admitted.stream().map(one -> new Inject(one.holdOfAll, Set.of(Mode.AUXILIARY)));
      return Stream.<Instruction>concat(holds, Stream.of(point)).toList();
    }
    var held = requests.held();
    Admit own = host.admission().orElseThrow();
    boolean isHostHeld = isHeld(own, held);
    var lost =
        admitted.stream()
            .filter(one ->
                !isHostHeld || !isHeld(one.own, held) || !operations.isAnyWaiting(one.operations))
            .toList();
    admitted.removeAll(lost);
    var steps = new ArrayList<>(lost.stream().map(this::dismiss).toList());
    if (holdsRetries) {
      lost.forEach(one -> steps.add(new Heal(one.holdOfAll, true)));
    }
    if (!isHostHeld) {
      steps.add(new Instruction.Count(own.holdOfAll(), 1, false));
      steps.add(new Instruction.Await(own.request().timeout(), 0, true));
      steps.add(new Wait(point.settling(), 0));
    }
    hasStruck = true;
    return steps;
  }

  @Override
  public Optional<String> node() {
    return Optional.of(node).filter(any -> !admitted.isEmpty());
  }

  @Override
  public void record(Op event) {
    operations.record(event);
  }

  @Override
  public List<Procedure> struck() {
    return admitted.stream().filter(any -> hasStruck).map(Guest::procedure).toList();
  }
}
