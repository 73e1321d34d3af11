package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.MEDIUM;
import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.SHORT;
import static dev.ordeal.nemesis.internal.experiments.catalogue.ServiceExperiments.MOMENT;
import static java.time.Duration.ofMillis;

import dev.ordeal.harness.cluster.Network;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitClients;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitTakeover;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Elect;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Goal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Leader;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure.Category;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The experiments of a service whose nodes exchange traffic. If the leader is known, the first node
 * stands for it, and the second for a follower. Otherwise each node is visited. No partition cuts
 * the links of the clients.
 *
 * @param dependencies the services from which an isolated node is cut off too
 */
record ClusterExperiments(ServiceExperiments service, List<String> dependencies) {
  /** The longest wait for the clients of a node that may not respond at all. */
  private static final Duration ATTEMPTS = Duration.ofSeconds(5);

  /** Latencies that exceed a request, a heartbeat, and a short lease. */
  private static final List<Duration> LATENCIES =
      List.of(ofMillis(100), ofMillis(400), ofMillis(1600));

  private static final Duration LATENCY = ofMillis(200);
  private static final int TURNS = 4;

  /** A node, or the role for which it stands. */
  private record Subject(String name, String node, boolean leads) {
    Targets targets() {
      return Targets.named(node);
    }
  }

  List<String> nodes() {
    return service.nodes();
  }

  /** Returns the most nodes that the others outnumber, and at least one. */
  int minority() {
    return Math.max(1, (nodes().size() - 1) / 2);
  }

  private Subject first() {
    String node = nodes().get(0);
    return new Subject(service.hasRoles() ? "the leader" : node, node, service.hasRoles());
  }

  private Stream<Subject> roles() {
    return service.hasRoles()
        ? Stream.of(first(), new Subject("a follower", nodes().get(1), false))
        : Stream.of();
  }

  private Stream<Subject> subjects() {
    return service.hasRoles()
        ? roles()
        : nodes().stream().map(node -> new Subject(node, node, false));
  }

  /** Returns the leader, or else each node, because any may be the leader. */
  private Stream<Subject> leaders() {
    return service.hasRoles() ? Stream.of(first()) : subjects();
  }

  private String others(List<String> some) {
    return String.join("+", nodes().stream().filter(node -> !some.contains(node)).toList());
  }

  Shape apart(List<String> some) {
    return Shape.pair(String.join("+", some), others(some));
  }

  Shape to(String node) {
    return Shape.link(others(List.of(node)), node);
  }

  Shape from(String node) {
    return Shape.link(node, others(List.of(node)));
  }

  /** Returns the links that a pattern selects among the nodes in this order. */
  static Shape among(List<String> order, Shape pattern) {
    return Shape.of(
        pattern.grudge(order, new SplittableRandom(0)).deaf().entrySet().stream()
            .filter(deaf -> !deaf.getValue().isEmpty())
            .map(deaf -> Shape.link(String.join("+", deaf.getValue()), deaf.getKey()).word())
            .collect(Collectors.joining("&")));
  }

  Fault isolation(String node) {
    var rest = Stream.concat(Stream.of(others(List.of(node))), dependencies.stream());
    return Fault.partition(Shape.pair(node, rest.collect(Collectors.joining("+"))));
  }

  /** Returns a power loss if the service has disks that can lose writes, and otherwise a kill. */
  Fault crash(List<String> some) {
    Targets targets = Targets.named(some.toArray(String[]::new));
    return hasDisks() ? Fault.powerLoss(targets) : Fault.kill(targets);
  }

  Fault slowPeers(String node) {
    return Fault.slow(apart(List.of(node)), LATENCY);
  }

  /** Returns a jump of the clock that outlasts common leases and timeouts. */
  static Fault advance(Targets nodes) {
    return Fault.bumpClock(nodes, Instruction.FAILOVER);
  }

  private boolean hasDisks() {
    return service.fit().supports(service.slowSync());
  }

  /** A fresh cluster may take as long to form as to fail over. */
  Procedure begin(String form) {
    Procedure loaded = service.loaded(form);
    return service.hasRoles()
        ? loaded.then(
            new Elect(nodes(), nodes().get(0), Leader.ANY),
            new Await(Instruction.FAILOVER, 0, true))
        : loaded.then(new AwaitClients(Goal.FIRST_SUCCESS, Instruction.FAILOVER));
  }

  /** Waits until the clients succeed again, and then until those of each node have tried. */
  static Procedure served(Procedure begun) {
    return begun.then(
        new AwaitClients(Goal.SUCCESS, MEDIUM), new AwaitClients(Goal.ATTEMPT, ATTEMPTS));
  }

  private Procedure succeeded(Procedure begun, String role, Leader wanted) {
    return begun.then(new Elect(nodes(), role, wanted), new Await(Instruction.FAILOVER, 0, false));
  }

  /** Lasts until the system has done what it can about a fault of a node. */
  private Procedure outlasted(Procedure begun, Subject subject, Leader wanted) {
    return served(subject.leads ? succeeded(begun, nodes().get(1), wanted) : begun);
  }

  private Procedure outage(String form, Subject subject, Fault fault) {
    return outlasted(begin(form.formatted(subject.name)).inject(fault), subject, Leader.FAILOVER);
  }

  private Procedure impairment(String form, Subject subject, Fault fault) {
    Procedure begun = begin(form.formatted(subject.name)).inject(fault);
    return outlasted(
        subject.leads ? begun.lasting(MOMENT) : begun.outlastingReaction(MOMENT),
        subject,
        Leader.RIVAL);
  }

  /**
   * Returns the measurement of the reaction time without roles. An isolated node may keep serving
   * its clients, so only a pause shows when the others do its work.
   */
  Stream<Procedure> takeover() {
    var awaits = nodes().stream().map(node -> new AwaitTakeover(node, nodes())).toList();
    // One sample without faults shows which failures are ordinary.
    Procedure all =
        begin("pause each node in turn").underLoad(Duration.ZERO, awaits.get(0).sample());
    for (AwaitTakeover await : awaits) {
      Fault pause = Fault.pause(Targets.named(await.node()));
      all = all.inject(pause).then(await).heal(pause).then(new AwaitClients(Goal.SUCCESS, MEDIUM));
    }
    return Stream.of(all.in(Category.HANDOVER)).filter(any -> !service.hasRoles());
  }

  private Stream<Procedure> ifKeepingWrites(Stream<Procedure> crashes) {
    return service.keepsWrites() ? crashes : Stream.of();
  }

  /**
   * Returns the faults that make one role unavailable. An isolated follower must have time to stand
   * for election.
   */
  Stream<Procedure> outages() {
    return roles()
        .flatMap(
            one ->
                Stream.concat(
                        Stream.of(
                            one.leads
                                ? outage("isolate %s", one, isolation(one.node))
                                : tolerated(
                                    begin("isolate a follower").inject(isolation(one.node))),
                            outage("pause %s", one, Fault.pause(one.targets()))),
                        ifKeepingWrites(
                            Stream.of(outage("kill %s", one, Fault.kill(one.targets())))))
                    .map(outage -> one.leads ? outage.in(Category.HANDOVER) : outage));
  }

  /** Lasts for as long as a failover would take. */
  private Procedure tolerated(Procedure begun) {
    return service.hasRoles()
        ? outlasted(begun.lasting(MOMENT), first(), Leader.RIVAL)
        : served(begun.lasting(MEDIUM));
  }

  /** Unlike a single node, the smaller half may take itself for a quorum. */
  Stream<Procedure> halves() {
    return Stream.of(nodes().subList(0, nodes().size() / 2))
        .filter(half -> half.size() > 1)
        .map(
            half -> {
              Procedure split = begin("split into halves").inject(Fault.partition(apart(half)));
              return service.hasRoles()
                  ? outlasted(split, first(), Leader.SUCCESSOR)
                  : served(split.outlastingReaction(MEDIUM));
            })
        .map(one -> one.in(Category.HANDOVER));
  }

  /** Without roles, no event shows when an isolation has had its effect. A short one needs none. */
  Stream<Procedure> isolations(Duration length) {
    return nodes().stream()
        .filter(any -> !service.hasRoles())
        .map(
            node ->
                begin("isolate " + node + " for " + TimeText.of(length))
                    .inject(isolation(node))
                    .then(
                        length.equals(SHORT)
                            ? new Instruction.Wait(length, 0)
                            : new Instruction.Outlast(length)))
        .map(one -> length.equals(MEDIUM) ? one.in(Category.HANDOVER) : one);
  }

  /** Returns the pairs of faults that lose data if a write was acknowledged too early. */
  Stream<Procedure> overlaps() {
    var cutOff =
        leaders()
            .flatMap(
                one ->
                    Stream.of(
                        killedBehind("kill %s while the others lag", one, from(one.node)),
                        killedBehind("kill %s while it awaits responses", one, to(one.node))));
    var lagging = leaders().filter(any -> nodes().size() > 2).map(this::laggingQuorum);
    var alone = leaders().filter(any -> !dependencies.isEmpty()).map(this::killedAlone);
    return ifKeepingWrites(Stream.of(alone, lagging, cutOff).flatMap(some -> some))
        .map(one -> service.hasRoles() ? one.in(Category.HANDOVER) : one);
  }

  /**
   * A leader that alone reaches the coordinator may drop its followers, and acknowledge writes that
   * they lack. A safe system rejects the writes, or else has no successor. Each step may take a
   * failover, and the time to reconnect.
   */
  private Procedure killedAlone(Subject subject) {
    String side = subject.node + "+" + String.join("+", dependencies);
    Fault cut = Fault.partition(Shape.pair(others(List.of(subject.node)), side));
    var reconnected = new AwaitClients(Goal.SUCCESS, MEDIUM);
    return outlasted(
        begin("kill %s after it has lost its peers".formatted(subject.name))
            .inject(cut)
            .then(reconnected, new AwaitClients(Goal.SUCCESS_IF_TOLERATED, Instruction.FAILOVER))
            .lasting(MOMENT)
            .inject(Fault.kill(subject.targets()))
            .heal(cut)
            .then(reconnected),
        subject,
        Leader.RIVAL);
  }

  /**
   * Most systems elect no other leader before the kill. The cut outlasts it, because a heal would
   * deliver the data that was held.
   */
  private Procedure killedBehind(String form, Subject subject, Shape links) {
    return outlasted(
        begin(form.formatted(subject.name))
            .inject(Fault.partition(links))
            .lasting(ofMillis(300))
            .inject(Fault.kill(subject.targets())),
        subject,
        Leader.SUCCESSOR);
  }

  /**
   * A minority misses some writes. One more node then crashes, and the others are cut off, so that
   * the new majority has those writes only if that node has kept them.
   */
  private Procedure laggingQuorum(Subject subject) {
    var order = new ArrayList<>(nodes());
    Collections.rotate(order, -order.indexOf(subject.node));
    List<String> leaving = order.subList(0, minority());
    List<String> lagging = order.subList(order.size() - minority(), order.size());
    Fault lag = Fault.partition(apart(lagging));
    Fault crash = crash(order.subList(minority(), order.size() - minority()));
    Procedure behind =
        begin("replace %s by lagging and crashed nodes".formatted(subject.name))
            .support(service.slowSync())
            .inject(lag)
            .then(new AwaitClients(Goal.SUCCESS, MEDIUM))
            .underLoad(MOMENT, Procedure.FEW);
    return outlasted(
        behind.inject(crash).inject(Fault.partition(apart(leaving))).heal(lag).heal(crash),
        subject,
        Leader.SUCCESSOR);
  }

  /** Returns the partitions that leave the nodes partly connected, and those that change. */
  Stream<Procedure> partitions() {
    int size = nodes().size();
    var all = new ArrayList<Procedure>();
    subjects()
        .forEach(
            one -> {
              all.add(impairment("drop the data to %s", one, Fault.partition(to(one.node))));
              all.add(impairment("drop the data from %s", one, Fault.partition(from(one.node))));
            });
    if (size > 2) {
      var sides =
          Shape.pair(
              String.join("+", nodes().subList(0, minority())),
              String.join("+", nodes().subList(minority(), size - 1)));
      all.add(impairment("partition with a bridge", first(), partial(sides)));
      all.add(
          impairment(
              "partition into a ring", first(), partial(among(nodes(), Shape.MAJORITIES_RING))));
    }
    leaders().forEach(one -> all.add(flapping(one)));
    if (service.hasRoles()) {
      all.add(turnover("isolate", this::isolation, true));
    }
    return all.stream();
  }

  /** Two followers need not exchange traffic, and without roles, any nodes may be followers. */
  private Fault partial(Shape links) {
    return service.hasRoles() ? Fault.partition(links) : Fault.partition(links).withoutTraffic();
  }

  private Procedure flapping(Subject subject) {
    Fault cut = isolation(subject.node);
    return begin("flap the links of " + subject.name)
        .times(
            TURNS,
            turn ->
                turn.inject(cut)
                    .then(new Instruction.WaitAtRandom(SHORT))
                    .heal(cut)
                    .then(new Instruction.WaitAtRandom(SHORT.dividedBy(TURNS))));
  }

  /**
   * Each deposed leader returns just as its successor fails, so that their logs diverge. The turns
   * end if there is no successor.
   *
   * @param mayServe whether a successor first acknowledges writes, or else fails with its first
   *     entries in flight
   */
  private Procedure turnover(String verb, Function<String, Fault> outage, boolean mayServe) {
    Procedure all = begin(verb + " each new leader").inject(outage.apply(nodes().get(0)));
    for (int turn = 1; turn < TURNS; turn++) {
      String role = nodes().get(turn % 2);
      all =
          all.then(
              new Elect(nodes(), role, Leader.SUCCESSOR), new Await(Instruction.FAILOVER, 0, true));
      all =
          (mayServe ? all.then(new AwaitClients(Goal.SUCCESS, MEDIUM)) : all)
              .inject(outage.apply(role))
              .heal(outage.apply(nodes().get(1 - turn % 2)));
    }
    return served(succeeded(all, nodes().get(TURNS % 2), Leader.SUCCESSOR));
  }

  /** Returns the other crashes, and the faults of latency, clocks and membership. */
  Stream<Procedure> others() {
    var all = new ArrayList<Procedure>();
    subjects()
        .forEach(
            one -> {
              Procedure slow = begin("slow down " + one.name).inject(slowPeers(one.node));
              all.add(outlasted(slow.lasting(MOMENT), one, Leader.RIVAL));
            });
    if (nodes().size() > 2) {
      all.add(slowLinks());
    }
    if (service.seen().called().contains(service.service().name())) {
      all.add(slowClients());
    }
    ifKeepingWrites(crashes()).forEach(all::add);
    return all.stream();
  }

  /**
   * Without a leader, a race needs the slow links to lie between certain replicas and coordinators,
   * so other links follow. The system need not use those.
   */
  private Procedure slowLinks() {
    var order = new ArrayList<>(nodes());
    Fault slow = Fault.slow(among(order, Shape.MAJORITIES_RING), LATENCY);
    Procedure all = tolerated(begin("slow down some links").inject(slow));
    for (int turn = 1; turn < TURNS && !service.hasRoles(); turn++) {
      Collections.swap(order, 0, 1 + turn % (order.size() - 1));
      all = all.heal(slow);
      slow = Fault.slow(among(order, Shape.MAJORITIES_RING), LATENCY);
      all = all.support(slow).lasting(MEDIUM);
    }
    return all;
  }

  /** A lease may expire while the request of its holder is on its way. */
  private Procedure slowClients() {
    Procedure all = begin("delay the requests of the clients");
    for (Duration latency : LATENCIES) {
      Fault slow = Fault.slow(Shape.link(Network.CLIENTS, String.join("+", nodes())), latency);
      all = all.inject(slow).lasting(latency.multipliedBy(Procedure.FEW)).heal(slow);
    }
    return all;
  }

  private Stream<Procedure> crashes() {
    var all = new ArrayList<Procedure>();
    if (nodes().size() > 2) {
      var majority = nodes().subList(0, nodes().size() / 2 + 1).toArray(String[]::new);
      all.add(
          begin("kill a majority")
              .inject(Fault.kill(Targets.named(majority)))
              .then(new AwaitClients(Goal.ATTEMPT, ATTEMPTS)));
    }
    // A node must also stay down until the others have noticed.
    subjects()
        .filter(one -> !one.leads)
        .forEach(
            one ->
                all.add(
                    begin("kill " + one.name + " for " + TimeText.of(MEDIUM))
                        .inject(Fault.kill(one.targets()))
                        .outlastingReaction(MEDIUM)));
    if (hasDisks()) {
      subjects()
          .forEach(
              one ->
                  all.add(
                      begin("cut the power of " + one.name)
                          .support(service.slowSync())
                          .underLoad(MOMENT, Procedure.FEW)
                          .inject(Fault.powerLoss(one.targets()))));
    }
    if (service.hasRoles()) {
      all.add(turnover("kill", node -> crash(List.of(node)), false));
    }
    subjects()
        .forEach(
            one ->
                all.add(
                    served(
                        begin("advance the clock of " + one.name)
                            .inject(advance(one.targets()))
                            .lasting(MOMENT))));
    roles()
        .forEach(
            one -> {
              // Messages that were sent before the crash arrive after it.
              all.add(
                  begin("restart " + one.name)
                      .support(slowPeers(one.node))
                      .lasting(LATENCY)
                      .inject(Fault.kill(one.targets()))
                      .heal(Fault.kill(one.targets())));
              all.add(
                  begin("stop %s gracefully".formatted(one.name))
                      .inject(Fault.deploy(one.targets())));
              all.add(
                  begin("strobe the clock of " + one.name)
                      .inject(ServiceExperiments.strobe(one.targets()))
                      .lasting(ServiceExperiments.STROBE));
              all.add(served(begin("remove " + one.name).inject(Fault.leave(one.targets()))));
            });
    return all.stream();
  }
}
