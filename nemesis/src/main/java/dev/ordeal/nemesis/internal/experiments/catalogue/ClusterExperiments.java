package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode.AVOIDABLE;
import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.LONG;
import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.MEDIUM;
import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.SHORT;
import static dev.ordeal.nemesis.internal.experiments.catalogue.ServiceExperiments.MOMENT;
import static java.time.Duration.ofMillis;

import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitClients;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitTakeover;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Elect;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Leader;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Need;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure.Category;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The experiments of a service whose nodes exchange traffic. If its leaders are known, the first
 * node stands for one of them, and the second for a follower. Otherwise each node is visited,
 * because any may be special. No partition cuts the links of the clients.
 *
 * @param dependencies the services from which an isolated node is cut off too
 */
record ClusterExperiments(ServiceExperiments service, List<String> dependencies) {
  /** The longest wait for the clients of a node that may not respond at all. */
  private static final Duration ATTEMPTS = Duration.ofSeconds(5);

  /** Latencies that exceed a request, a heartbeat, and a short lease. */
  private static final List<Duration> LATENCIES =
      List.of(ofMillis(100), ofMillis(400), ofMillis(1600));

  static final Duration LATENCY = ofMillis(200);
  private static final int TURNS = 4;

  /**
   * A node, or the role for which it stands.
   *
   * @param leads whether it is the only leader, so that the query shows its successor
   */
  record Subject(String name, String node, boolean leads) {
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

  Subject first() {
    String node = nodes().get(0);
    return new Subject(service.hasRoles() ? "the leader" : node, node, service.hasOneLeader());
  }

  /** Returns a follower, or else any node but the first. */
  Subject second() {
    String node = nodes().get(1);
    return new Subject(
        service.hasFollowers() ? "a follower" : service.hasRoles() ? "another node" : node,
        node,
        false);
  }

  private Stream<Subject> roles() {
    return Stream.of(first(), second())
        .limit(service.hasFollowers() ? 2 : service.hasRoles() ? 1 : 0);
  }

  /** Returns an experiment for each role, or else for each node. */
  Stream<Procedure> ofEach(Function<Subject, Procedure> experiment) {
    var byName = nodes().stream().map(node -> new Subject(node, node, false));
    return (service.hasRoles() ? roles() : byName).map(experiment);
  }

  /** Returns an experiment for the leader, or else for each node, because any may be the leader. */
  Stream<Procedure> ofLeader(Function<Subject, Procedure> experiment) {
    return service.hasRoles() ? Stream.of(experiment.apply(first())) : ofEach(experiment);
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

  /**
   * Returns a partition that makes some nodes miss writes. It closes their connections, because
   * after the heal of a silent one, TCP would deliver those writes, even from a killed process.
   */
  Fault lag(List<String> some) {
    return lag(apart(some));
  }

  private static Fault lag(Shape links) {
    return Fault.partition(links, Network.Cut.REFUSE);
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

  boolean hasDisks() {
    return service.fit().supports(service.slowSync());
  }

  /** A fresh cluster may take as long to form as to fail over. */
  Procedure begin(String form) {
    return service.hasRoles() ? service.loaded(form).untilLeader(nodes()) : beginWithoutRoles(form);
  }

  /** The first node stands for the current leader, which need not have served a client yet. */
  Procedure withLeader(Procedure begun) {
    return service.hasRoles()
        ? begun.then(new Elect(nodes(), nodes().get(0), Leader.ANY), new Await(MEDIUM, 0, false))
        : begun;
  }

  private Procedure beginWithoutRoles(String form) {
    return service.loaded(form).then(new AwaitClients(Need.FIRST_SUCCESS, Instruction.FAILOVER));
  }

  /** Waits until the clients succeed again, and then until those of each node have tried. */
  static Procedure served(Procedure begun) {
    return begun.then(
        new AwaitClients(Need.SUCCESS, MEDIUM), new AwaitClients(Need.ATTEMPT, ATTEMPTS));
  }

  /** Waits for another leader, for which the second node then stands. */
  private Procedure succeeded(Procedure begun, Leader wanted) {
    return begun.upToSuccessor(nodes(), nodes().get(1), wanted);
  }

  /** Lasts until the system has done what it can about a fault that a leader may survive. */
  Procedure outlasted(Procedure begun, Subject subject) {
    return served(subject.leads ? succeeded(begun, Leader.RIVAL) : begun);
  }

  /** Lasts until a leader has been replaced, which a safe system may refuse after such faults. */
  Procedure replaced(Procedure begun, Subject subject) {
    if (!subject.leads) {
      return served(service.hasRoles() ? begun.outlastingReaction(Duration.ZERO) : begun);
    }
    return served(succeeded(begun, Leader.SUCCESSOR).reaching(Goal.POSSIBLE_SUCCESSOR));
  }

  /**
   * An outage of the only leader lasts until its successor has served the clients of the others.
   * One of a shard's leader lasts until the cluster has had the time to react.
   */
  private Procedure outage(String verb, Subject subject, Fault fault, Instruction... then) {
    Procedure begun = begin(verb + " " + subject.name).inject(fault);
    if (!subject.leads) {
      return served(subject.equals(first()) ? begun.outlastingReaction(MOMENT) : begun).surviving();
    }
    return succeeded(begun, Leader.SUCCESSOR)
        .then(new AwaitClients(Need.SUCCESS_WITHOUT_DEPOSED, Instruction.FAILOVER))
        .then(then)
        .then(new AwaitClients(Need.ATTEMPT, ATTEMPTS))
        .surviving()
        .reaching(Goal.SUCCESSOR, Goal.SERVICE)
        .in(Category.HANDOVER);
  }

  /** Returns a fault under which a leader may stay in office, and the others must serve. */
  Procedure impairment(String form, Subject subject, Fault fault, Instruction.Mode... modes) {
    Procedure begun = begin(form.formatted(subject.name)).inject(fault, modes);
    return outlasted(
            subject.leads ? begun.lasting(MOMENT) : begun.outlastingReaction(MOMENT), subject)
        .surviving()
        .reaching(Goal.REACTION);
  }

  /**
   * Returns the measurement of the reaction time, unless there is only one leader. An isolated node
   * may keep serving its clients, so only a pause shows when the others do its work. The clients
   * may miss that, so the promotion of a follower counts too.
   */
  Stream<Procedure> takeover() {
    var awaits = nodes().stream().map(node -> new AwaitTakeover(node, nodes())).toList();
    var recovered = new AwaitClients(Need.SUCCESS, MEDIUM);
    // One sample without faults shows which failures are ordinary.
    Procedure all =
        begin("pause each node in turn").underLoad(Duration.ZERO, awaits.get(0).sample());
    if (service.hasFollowers()) {
      Fault pause = Fault.pause(first().targets());
      all = succeeded(all.inject(pause), Leader.PROMOTED).heal(pause).then(recovered);
    }
    for (AwaitTakeover await : awaits) {
      Fault pause = Fault.pause(Targets.named(await.node()));
      all = all.inject(pause).then(await).heal(pause).then(recovered);
    }
    Goal goal = service.hasFollowers() ? Goal.TAKEOVER : Goal.POSSIBLE_TAKEOVER;
    return Stream.of(all.reaching(goal).in(Category.HANDOVER))
        .filter(any -> !service.hasOneLeader());
  }

  Stream<Procedure> ifKeepingWrites(Stream<Procedure> crashes) {
    return service.keepsWrites() ? crashes : Stream.of();
  }

  /**
   * Returns the faults that make one role unavailable. An isolated follower must have time to stand
   * for election.
   */
  Stream<Procedure> outages() {
    return roles()
        .flatMap(one ->
            Stream.concat(
                Stream.of(isolated(one), outage("pause", one, Fault.pause(one.targets()))),
                ifKeepingWrites(Stream.of(outage("kill", one, Fault.kill(one.targets()))))));
  }

  /**
   * The isolation of the leader also outlasts a declared time, which may be that of a later step.
   * Shards that all began on one node look like one leader, until some of them have moved.
   */
  private Procedure isolated(Subject subject) {
    Fault cut = isolation(subject.node);
    var request = new AwaitClients(Need.REQUEST_TO_DEPOSED, Instruction.FAILOVER);
    return subject.leads
        ? outage("isolate", subject, cut, request, new Instruction.Outlast(Duration.ZERO))
            .heal(cut)
            .then(
                new Elect(nodes(), subject.node, Leader.SOLE),
                new Await(Instruction.FAILOVER, 0, false))
            .reaching(Goal.DEPOSED_CLIENTS, Goal.SOLE_LEADER)
        : tolerated(begin("isolate " + subject.name).inject(cut)).surviving();
  }

  /** Lasts for as long as a failover would take. */
  private Procedure tolerated(Procedure begun) {
    if (!service.hasRoles()) {
      return served(begun.lasting(MEDIUM));
    }
    return service.hasOneLeader()
        ? outlasted(begun.lasting(MOMENT), first()).reaching(Goal.REACTION)
        : served(outlasting(begun, MOMENT));
  }

  private static Procedure outlasting(Procedure begun, Duration least) {
    return begun.outlastingReaction(least).reaching(Goal.REACTION);
  }

  /**
   * Unlike a single node, the smaller half may take itself for a quorum. It has one leader, if any
   * is known. Equal halves have no majority that could elect another.
   */
  Stream<Procedure> halves() {
    List<String> half = nodes().subList(0, nodes().size() / 2);
    if (half.size() < 2) {
      return Stream.of();
    }
    Procedure split =
        begin("split into halves")
            .inject(Fault.partition(apart(half)), partial())
            .in(Category.HANDOVER);
    if (!service.hasOneLeader()) {
      return Stream.of(served(outlasting(split, MEDIUM)).surviving());
    }
    return Stream.of(
        (nodes().size() % 2 == 0 ? tolerated(split) : replaced(split, first())).surviving());
  }

  /** Returns the loss of several nodes, one of which leads. Other experiments take a single one. */
  Stream<Procedure> loss(int declared) {
    var lost = nodes().subList(0, Math.min(declared, nodes().size() - 1));
    Targets targets = Targets.named(lost.toArray(String[]::new));
    Fault fault = service.keepsWrites() ? Fault.kill(targets) : Fault.pause(targets);
    Procedure begun = begin("%s %d nodes".formatted(fault.inject(), lost.size())).inject(fault);
    return Stream.of(begun.outlastingReaction(MOMENT).surviving().in(Category.HANDOVER))
        .filter(any -> lost.size() > 1);
  }

  /**
   * A follower whose links come and go is the loss of one node, so its returns must not keep
   * deposing the leader. A round has a long absence, for a node that reacts late, and two short
   * ones.
   */
  Stream<Procedure> flappingFollower() {
    Fault cut = isolation(second().node);
    Procedure round = Procedure.of("", "", "");
    for (Duration phase : List.of(MEDIUM, MOMENT, MOMENT)) {
      round =
          withLeader(round.outlastingReaction(phase).heal(cut).outlastingReaction(phase))
              .inject(cut);
    }
    return Stream.of(
            begin("flap the links of " + second().name)
                .inject(cut)
                .then(round.instructions().toArray(Instruction[]::new))
                .then(new Instruction.UntilSettled(round.instructions()))
                .surviving()
                .reaching(Goal.REACTION))
        .filter(any -> service.hasOneLeader() && nodes().size() > 2);
  }

  /** Isolates each node, so that each shard and any unknown leader has a failover. */
  Stream<Procedure> handovers() {
    return isolations(MEDIUM, cut -> outlasting(cut, MEDIUM).surviving().in(Category.HANDOVER))
        .filter(any -> !service.hasOneLeader());
  }

  /** Returns the isolations that end before a cluster without roles reacts. */
  Stream<Procedure> shortIsolations() {
    return isolations(SHORT, cut -> cut.lasting(SHORT)).filter(any -> !service.hasRoles());
  }

  /** Returns the isolations that outlast a reaction which the clients do not notice. */
  Stream<Procedure> longIsolations() {
    return isolations(LONG, cut -> outlasting(cut, LONG)).filter(any -> !service.hasRoles());
  }

  private Stream<Procedure> isolations(Duration length, UnaryOperator<Procedure> wait) {
    String form = "isolate %s for " + TimeText.of(length);
    return nodes().stream()
        .map(node -> wait.apply(beginWithoutRoles(form.formatted(node)).inject(isolation(node))));
  }

  /** Returns the pairs of faults that lose data if a write was acknowledged too early. */
  Stream<Procedure> overlaps() {
    var unsent = ofLeader(one -> killedBehind("kill %s while the others lag", one, from(one.node)));
    var unanswered =
        ofLeader(one -> killedBehind("kill %s while it awaits responses", one, to(one.node)));
    Stream<Procedure> lagging = nodes().size() > 2 ? ofLeader(this::laggingQuorum) : Stream.of();
    Stream<Procedure> alone = dependencies.isEmpty() ? Stream.of() : ofLeader(this::killedAlone);
    return ifKeepingWrites(Stream.of(alone, lagging, unsent, unanswered).flatMap(some -> some))
        .map(one -> service.hasOneLeader() ? one.in(Category.HANDOVER) : one);
  }

  /**
   * A leader that alone reaches the coordinator may drop its followers, and acknowledge writes that
   * they lack. A safe system rejects the writes, or else has no successor. Each step may take a
   * failover, and the time to reconnect.
   */
  private Procedure killedAlone(Subject subject) {
    String side = subject.node + "+" + String.join("+", dependencies);
    Fault cut = lag(Shape.pair(others(List.of(subject.node)), side));
    var reconnected = new AwaitClients(Need.SUCCESS, MEDIUM);
    return outlasted(
        begin("kill %s after it has lost its peers".formatted(subject.name))
            .inject(cut)
            .then(reconnected, new AwaitClients(Need.SUCCESS_IF_TOLERATED, Instruction.FAILOVER))
            .lasting(MOMENT)
            .inject(Fault.kill(subject.targets()))
            .heal(cut)
            .then(reconnected),
        subject);
  }

  /**
   * Most systems elect no other leader before the kill. The cut outlasts it, because a heal would
   * deliver the data that was held.
   */
  private Procedure killedBehind(String form, Subject subject, Shape links) {
    return replaced(
        begin(form.formatted(subject.name))
            .inject(Fault.partition(links))
            .lasting(ofMillis(300))
            .inject(Fault.kill(subject.targets())),
        subject);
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
    Fault lag = lag(lagging);
    Fault crash = crash(order.subList(minority(), order.size() - minority()));
    Procedure behind =
        begin("replace %s by lagging and crashed nodes".formatted(subject.name))
            .support(service.slowSync())
            .inject(lag)
            .then(new AwaitClients(Need.SUCCESS, MEDIUM))
            .underLoad(MOMENT, Procedure.FEW);
    return replaced(
        behind
            .inject(crash)
            .inject(Fault.partition(apart(leaving)))
            .heal(lag)
            .then(new Instruction.Heal(crash, false), new Instruction.AwaitRestart())
            .reaching(Goal.RESTART),
        subject);
  }

  /** Returns the partitions that leave the nodes partly connected, and those that change. */
  Stream<Procedure> partitions() {
    int size = nodes().size();
    var all = new ArrayList<Procedure>();
    ofEach(one -> impairment("drop the data to %s", one, Fault.partition(to(one.node))))
        .forEach(all::add);
    ofEach(one -> impairment("drop the data from %s", one, Fault.partition(from(one.node))))
        .forEach(all::add);
    if (size > 2) {
      Fault bridge = Fault.partition(sides(nodes().subList(0, size - 1)));
      all.add(impairment("partition with a bridge", first(), bridge, partial()));
      if (service.hasOneLeader()) {
        Fault ofFollowers = Fault.partition(sides(nodes().subList(1, size)));
        all.add(impairment("partition with %s as the bridge", first(), ofFollowers, AVOIDABLE));
      }
      Fault ring = Fault.partition(among(nodes(), Shape.MAJORITIES_RING));
      all.add(impairment("partition into a ring", first(), ring, partial()));
    }
    ofLeader(this::flapping).forEach(all::add);
    if (service.hasOneLeader()) {
      all.add(turnover("isolate", this::isolation, true));
    }
    return all.stream();
  }

  /** Returns the links between a minority and the rest of some nodes. */
  private Shape sides(List<String> some) {
    return Shape.pair(
        String.join("+", some.subList(0, minority())),
        String.join("+", some.subList(minority(), some.size())));
  }

  /**
   * Returns the modes of a partition that cuts some links of the first node. Only a sole leader is
   * sure to use them: two followers, or two shards, need not exchange traffic.
   */
  private Instruction.Mode[] partial() {
    return service.hasOneLeader() ? new Instruction.Mode[0] : new Instruction.Mode[] {AVOIDABLE};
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
          (mayServe ? all.then(new AwaitClients(Need.SUCCESS, MEDIUM)) : all)
              .inject(outage.apply(role))
              .heal(outage.apply(nodes().get(1 - turn % 2)));
    }
    return served(all.upToSuccessor(nodes(), nodes().get(TURNS % 2), Leader.SUCCESSOR))
        .reaching(Goal.POSSIBLE_SUCCESSOR);
  }

  /** Returns the other crashes, and the faults of latency, clocks and membership. */
  Stream<Procedure> others() {
    var all = new ArrayList<Procedure>();
    ofEach(one ->
            outlasted(
                begin("slow down " + one.name).inject(slowPeers(one.node)).lasting(MOMENT), one))
        .forEach(all::add);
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
    for (int turn = 1; turn < TURNS && !service.hasOneLeader(); turn++) {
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

  /** A request that its client has given up must not harm the operations that followed it. */
  Stream<Procedure> lateRequests() {
    Shape links = Shape.link(Network.CLIENTS, String.join("+", nodes()));
    Fault late = Fault.deliverLate(links).atMost(Procedure.FEW);
    Procedure held = begin("deliver the requests of the clients late").inject(late, AVOIDABLE);
    return Stream.of(held.untilAffected(late).overtaking(late))
        .filter(any -> service.seen().called().contains(service.service().name()))
        .filter(any -> service.fit().offers(Fault.holdRequests(links)));
  }

  private Stream<Procedure> crashes() {
    var all = new ArrayList<Procedure>();
    if (nodes().size() > 2) {
      var majority = nodes().subList(0, nodes().size() / 2 + 1).toArray(String[]::new);
      all.add(
          begin("kill a majority")
              .inject(Fault.kill(Targets.named(majority)))
              .then(new AwaitClients(Need.ATTEMPT, ATTEMPTS)));
    }
    // A node must also stay down until the others have noticed. The leader does so in any case.
    ofEach(one ->
            begin("kill " + one.name + " for " + TimeText.of(MEDIUM))
                .inject(Fault.kill(one.targets()))
                .outlastingReaction(MEDIUM)
                .surviving())
        .skip(service.hasRoles() ? 1 : 0)
        .forEach(all::add);
    if (hasDisks()) {
      ofEach(one ->
              begin("cut the power of " + one.name)
                  .support(service.slowSync())
                  .underLoad(MOMENT, Procedure.FEW)
                  .inject(Fault.powerLoss(one.targets())))
          .forEach(all::add);
    }
    if (service.hasOneLeader()) {
      all.add(turnover("kill", node -> crash(List.of(node)), false));
    }
    ofEach(one ->
            served(
                begin("advance the clock of " + one.name)
                    .inject(advance(one.targets()))
                    .lasting(MOMENT)))
        .forEach(all::add);
    roles()
        .forEach(one -> {
          // Messages that were sent before the crash arrive after it.
          all.add(
              begin("restart " + one.name)
                  .support(slowPeers(one.node))
                  .lasting(LATENCY)
                  .inject(Fault.kill(one.targets()))
                  .heal(Fault.kill(one.targets())));
          all.add(
              begin("stop %s gracefully".formatted(one.name)).inject(Fault.deploy(one.targets())));
          all.add(
              begin("strobe the clock of " + one.name)
                  .inject(ServiceExperiments.strobe(one.targets()))
                  .lasting(ServiceExperiments.STROBE));
          all.add(served(begin("remove " + one.name).inject(Fault.leave(one.targets()))));
        });
    return all.stream();
  }
}
