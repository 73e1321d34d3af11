package dev.ordeal.nemesis.internal.experiments.catalogue;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.WaitAtRandom;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** The experiments of one link: the connections from a service to one of its dependencies. */
record LinkExperiments(Member from, Member to, Discoveries seen) {
  /** Shorter than most leases and sessions. */
  static final Duration SHORT = ofMillis(1500);

  /** Outlasts a few retries, and timeouts of 10 s. */
  static final Duration MEDIUM = ofSeconds(12);

  /** Outlasts timeouts of a minute. */
  static final Duration LONG = ofSeconds(65);

  private static final int LATE_TURNS = 4;

  /** More than the default size of common pools, which may not have grown to it. */
  private static final int POOL = 24;

  private static final int SILENCES = 3;

  /** The share of the requests that get each error status at random. */
  private static final double EACH_STATUS = 0.15;

  Link target() {
    return new Link(from.name(), to.name());
  }

  Shape link() {
    return Shape.link(from.name(), to.name());
  }

  private Procedure of(String form) {
    return Procedure.of(target(), form, "");
  }

  private Procedure of(String form, SeenRequest request) {
    return Procedure.of(target(), form, request.name());
  }

  private Stream<SeenRequest> requests() {
    return seen.requests().stream()
        .filter(one -> one.from().equals(from.name()) && one.to().equals(to.name()));
  }

  private Stream<SeenRequest> work() {
    return requests().filter(one -> one.role() != Role.HANDSHAKE);
  }

  private int beyondPools() {
    return Math.max(POOL, seen.connections() + 1) * from.nodes().size();
  }

  /** Returns a fault of one request. A handshake occurs only after the connections are reset. */
  private Procedure once(String form, SeenRequest request, Fault kind) {
    Fault fault = kind.atRequest(request.name()).atMost(1);
    Procedure armed = of(form, request).inject(fault);
    return (request.role() == Role.HANDSHAKE ? armed.support(Fault.disconnect(link())) : armed)
        .until(fault, request);
  }

  /**
   * Returns a fault that recurs until it has used up any retries, or a leaking pool. A slow sender
   * gets more time only for the connections that it is known to have.
   */
  private Procedure repeated(String form, SeenRequest request, Fault kind) {
    Fault fault = kind.atRequest(request.name());
    return of(form, request)
        .inject(fault)
        .until(fault, request)
        .then(
            new Instruction.Count(fault, seen.connections() * from.nodes().size() + 1),
            new Instruction.Await(MEDIUM, 0, false))
        .upTo(fault, beyondPools());
  }

  /** The random losses also reach error handling. A transaction needs a low share to get far. */
  Stream<Procedure> lostResponses() {
    Fault few = Fault.loseResponses(link(), 0.1);
    Fault many = Fault.loseResponses(link(), 0.4);
    Fault next = Fault.loseResponses(link(), 1);
    return Stream.concat(
        requests()
            .filter(SeenRequest::hasResponse)
            .map(one -> once("lose the response to", one, next).quickIf(one.isDurable())),
        Stream.of(
            of("lose responses at random")
                .inject(few)
                .upTo(few, Procedure.FEW)
                .heal(few)
                .inject(many)
                .upTo(many, beyondPools())
                .quick()));
  }

  /** Any other request that is lost before the server is like one whose response is lost. */
  Stream<Procedure> resets() {
    return Stream.concat(
        work()
            .filter(one -> one.isDurable() || !one.hasResponse())
            .map(one ->
                repeated("reset connections before", one, Fault.disconnect(link()))
                    .quickIf(!one.hasResponse())),
        Stream.of(flapping()));
  }

  /** A reconnection takes only milliseconds, so it needs many tries to interrupt each phase. */
  private Procedure flapping() {
    Fault reset = Fault.disconnect(link());
    return of("reset connections at random")
        .times(
            6,
            flaps ->
                flaps
                    .inject(reset)
                    .then(new WaitAtRandom(ofMillis(400)))
                    .heal(reset)
                    .times(
                        7,
                        flap ->
                            flap.inject(reset).then(new WaitAtRandom(ofMillis(100))).heal(reset)));
  }

  Stream<Procedure> httpErrors() {
    if (!to.isHttp()) {
      return Stream.of();
    }
    Procedure mixed =
        of("return errors at random")
            .inject(Fault.httpErrorBefore(link(), 429, EACH_STATUS))
            .inject(Fault.httpErrorBefore(link(), 503, EACH_STATUS))
            .inject(Fault.httpErrorAfter(link(), 500, EACH_STATUS))
            .inject(Fault.httpErrorAfter(link(), 503, EACH_STATUS));
    return Stream.concat(
        work()
            .filter(one -> one.role() != Role.OPAQUE)
            .flatMap(one ->
                Stream.of(
                    once("return 503 after processing", one, Fault.httpErrorAfter(link(), 503, 1))
                        .quickIf(one.isDurable()),
                    once("return 500 after processing", one, Fault.httpErrorAfter(link(), 500, 1)),
                    once("return 429 to", one, Fault.httpErrorBefore(link(), 429, 1)),
                    repeated("return 503 to each", one, Fault.httpErrorBefore(link(), 503, 1)))),
        Stream.of(mixed.underLoad(ofSeconds(2), 4 * Procedure.FEW)));
  }

  /** Latency with jitter widens the races between replicas, and reorders their requests. */
  Procedure latency() {
    return of("add latency").inject(slow()).underLoad(ofSeconds(2), 2 * Procedure.FEW);
  }

  Fault slow() {
    return Fault.slow(Shape.pair(from.name(), to.name()), ofMillis(40), ofMillis(40));
  }

  /**
   * A single delay lets later changes overtake an earlier one. In the burst that follows, every
   * client has made its check before any makes its change.
   */
  Stream<Procedure> races() {
    return work()
        .filter(one -> one.role() != Role.READ)
        .map(one ->
            once("delay and then burst", one, Fault.holdRequests(link()))
                .lasting(ofSeconds(1))
                .inject(one.hold())
                .heal(one.hold().atMost(1))
                .lasting(ofSeconds(1)));
  }

  /**
   * The first is repeated, because a pool validates its idle connections, so only busy ones hang.
   */
  Stream<Procedure> silences() {
    Fault open = Fault.silenceRequests(link());
    Fault lost = Fault.loseResponsesSilently(link(), 1);
    Fault reset = Fault.reset(link());
    return Stream.concat(
        Stream.of(
            of("silence the open connections")
                .underLoad(Duration.ZERO, Procedure.FEW)
                .inject(open)
                .upTo(open, 1)
                .heal(open)
                .times(SILENCES, again -> again.inject(open).lasting(ofMillis(400)).heal(open))
                .quick(),
            of("silence new connections")
                .support(reset)
                .lasting(ofMillis(300))
                .inject(lost)
                .heal(reset)
                .upTo(lost, 1)
                .lasting(SHORT)
                .quick()),
        work()
            .filter(one -> one.isDurable() && one.hasResponse())
            .min(Comparator.comparing(SeenRequest::name))
            .stream()
            .map(one -> once("silence the response to", one, lost)));
  }

  /** The sender may have repeated or undone a change by the time that it arrives. */
  Stream<Procedure> lateRequests() {
    return work()
        .filter(one -> one.isDurable() && one.hasResponse())
        .min(Comparator.comparing(SeenRequest::name))
        .stream()
        .map(this::lateRequest);
  }

  /**
   * A held response shows that the receiver has processed a newer request of the same name. That
   * need not change the same data, so there are several turns.
   */
  private Procedure lateRequest(SeenRequest request) {
    Fault late = Fault.deliverLate(link()).atRequest(request.name()).atMost(1);
    Fault newer = request.hold(/* isResponse= */ true).atMost(1);
    return of("deliver late", request)
        .times(
            LATE_TURNS,
            turn ->
                turn.inject(late, Instruction.Mode.AVOIDABLE)
                    .untilAffected(late)
                    .support(newer)
                    .untilAffected(newer)
                    .heal(newer)
                    .overtaking(late));
  }

  /**
   * Refused connections use up retries, whereas dropped data lets timeouts and sessions expire. An
   * outage begins with a request in progress, because a proxy cannot see attempts to connect. It
   * shares nothing: a worker that waits on another link would not meet it.
   */
  Procedure outage(Cut cut, Duration length) {
    Procedure begun =
        of(outageName(cut, length))
            .underLoad(Duration.ZERO, Procedure.FEW)
            .quickIf(length.equals(SHORT));
    Fault outage = Fault.partition(link(), cut);
    return work()
        .findFirst()
        .map(one -> {
          Fault hold = one.hold().atMost(1);
          return begun
              .support(hold)
              .then(
                  new Instruction.Count(hold, 1),
                  new Instruction.Await(one.timeout(), Procedure.FEW, false))
              .inject(outage)
              .heal(hold);
        })
        .orElse(begun.inject(outage))
        .lasting(length);
  }

  static String outageName(Cut cut, Duration length) {
    return (cut == Cut.REFUSE ? "refuse connections" : "drop all data")
        + " for "
        + TimeText.of(length);
  }
}
