package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.facts.BypassSigns;
import dev.ordeal.checkers.internal.facts.DisturbedProxies;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.PacketUse;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.ClientFailures;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.internal.timeline.RecordedStep;
import dev.ordeal.checkers.timeline.FaultTrait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether the links of a run carried the real traffic and met their faults. */
public final class LinkRule {
  private static final String DIRECT_CLIENTS =
      "The delay of the clients' links may have missed their requests, because they may also"
          + " connect to the nodes directly.";

  private final FaultTimeline timeline;
  private final LinkFacts links;
  private final LinkWiring wiring;
  private final Agenda agenda;
  private final Optional<PacketUse> packets;
  private final List<Gap> gaps = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Obligation> settled = new ArrayList<>();

  private LinkRule(RunFacts facts) {
    this.timeline = facts.timeline();
    this.wiring = LinkWiring.of(facts);
    this.links = wiring.links();
    this.agenda = Agenda.in(timeline.history());
    this.packets = PacketUse.in(facts.recorded());
  }

  /** Returns the obligations and findings about links. Only measurements meet an obligation. */
  public static Evidence check(RunFacts facts) {
    var measured = LinkFacts.in(facts.recorded());
    var rule = new LinkRule(facts);
    rule.checkAll(
        facts.recorded().declared().stream()
            .filter(one -> one.kind() == Kind.LINK)
            .map(Obligation::subject)
            .toList());
    rule.checkUnused(DisturbedProxies.in(facts.recorded()).unused());
    return Evidence.missing(rule.gaps)
        .and(Evidence.noting(Evidence.NoteKind.UNTESTED, rule.notes))
        .and(Evidence.of(measured.isPresent() ? rule.settled : List.of()));
  }

  private void checkAll(List<String> declared) {
    var faults = new HashMap<String, List<AppliedFault>>();
    for (AppliedFault fault : timeline.faults()) {
      fault.targets().links().stream()
          .map(link -> links.subject(link.from(), link.to()))
          .distinct()
          .forEach(subject -> faults.computeIfAbsent(subject, any -> new ArrayList<>()).add(fault));
    }
    var uses =
        links.uses().stream()
            .collect(Collectors.groupingBy(use -> links.subject(use.from(), use.to())));
    var subjects = new TreeSet<>(declared);
    subjects.addAll(faults.keySet());
    subjects.addAll(uses.keySet());
    subjects.addAll(wiring.unnamedSubjects());
    for (String name : subjects) {
      var subject =
          new Subject(
              name,
              declared.contains(name),
              faults.getOrDefault(name, List.of()),
              uses.getOrDefault(name, List.of()));
      var bypass = wiring.bypassed(name, timeline.faults(), subject.uses);
      if (bypass.isPresent()) {
        gaps.add(bypass.get());
        continue;
      }
      var doubts = wiring.doubts(name, timeline.faults(), subject.needingTraffic(), subject.uses);
      boolean isUnconfirmed = subject.faults.stream().noneMatch(AppliedFault::isConfirmed);
      var unproven =
          name.equals(LinkFacts.CLIENTS) && !subject.isIdle()
              ? wiring.unprovenClients(subject.needingTraffic())
              : Optional.<Gap>empty();
      if (subject.isOnlyDelayedByList()
          && (isUnconfirmed || unproven.isPresent() || !doubts.isEmpty())) {
        if (isUnconfirmed || unproven.isPresent()) {
          leaveOutExperiments(subject);
        }
        notes.add(DIRECT_CLIENTS);
        notApplicable(subject, "the clients may bypass it");
        continue;
      }
      gaps.addAll(doubts);
      unproven
          .filter(gap -> doubts.stream().noneMatch(other -> other.cause() == gap.cause()))
          .ifPresent(gaps::add);
      if (subject.faults.isEmpty()) {
        checkSpared(subject);
      } else {
        checkDisturbed(subject);
        var link = links.betweenServices(name);
        link.flatMap(ends -> undeclaredHttp(subject, ends)).ifPresent(gaps::add);
      }
    }
    links.services().stream()
        .map(LinkFacts.Service::name)
        .filter(agenda::tests)
        .forEach(name -> undeclared(name).ifPresent(gaps::add));
    links.silenced().stream().filter(one -> one.hung() > 0).map(this::hung).forEach(gaps::add);
  }

  /** The probe of a custom fault confirms it even on a link that the system does not use. */
  private void checkUnused(List<Link> ofCustomFaults) {
    if (ofCustomFaults.isEmpty() || (links.uses().isEmpty() && haveClientsFeltCustomFaults())) {
      return;
    }
    String why =
        "a custom fault disturbed %s, but no traffic was observed on that link. Let the fault"
            + " disturb only links that the system uses. If the system does use this one, make"
            + " your backend report its traffic, or waive this finding";
    for (Link link : ofCustomFaults) {
      String subject = links.subject(link.from(), link.to());
      // A user's nemesis may delegate to that of a plan.
      boolean needsNoTraffic =
          timeline.faults().stream()
              .anyMatch(
                  one -> one.impact().needsNoTraffic() && one.targets().links().contains(link));
      if (!needsNoTraffic && gaps.stream().noneMatch(gap -> gap.subject().equals(subject))) {
        gaps.add(BypassSigns.unverified(subject, why.formatted(link.name())));
      }
    }
  }

  /** The history does not show which kinds have disturbed the links, so all that may have count. */
  private boolean haveClientsFeltCustomFaults() {
    var kinds =
        timeline.faults().stream()
            .filter(one ->
                one.has(FaultTrait.AFFECTS_LINKS) || !FaultTraits.kinds().contains(one.kind()))
            .map(AppliedFault::kind)
            .distinct()
            .toList();
    return !kinds.isEmpty()
        && kinds.stream().allMatch(kind -> ClientFailures.confirm(timeline, kind));
  }

  /** The links that share one obligation, with their faults and their traffic. */
  private record Subject(
      String name, boolean isDeclared, List<AppliedFault> faults, List<LinkUse> uses) {
    List<AppliedFault> needingTraffic() {
      return faults.stream().filter(fault -> !fault.impact().needsNoTraffic()).toList();
    }

    /** The clients of many clusters discover the nodes, so the list cannot rely on their links. */
    boolean isOnlyDelayedByList() {
      return name.equals(LinkFacts.CLIENTS)
          && !faults.isEmpty()
          && faults.stream()
              .allMatch(one -> one.id().isOfExperiment() && one.kind().equals("slow"));
    }

    boolean isUsed() {
      return uses.stream().anyMatch(LinkUse::isUsed);
    }

    boolean isIdle() {
      return !uses.isEmpty() && !isUsed();
    }
  }

  /** The runner has seen only the probes of these experiments, and takes them for done. */
  private void leaveOutExperiments(Subject subject) {
    RecordedStep.in(timeline).stream()
        .filter(step -> !step.faults().isEmpty() && subject.faults.containsAll(step.faults()))
        .map(step -> Obligation.open(Kind.FAULT, step.event().name()))
        .forEach(one -> settled.add(one.notApplicable("it delayed no operation")));
  }

  private void notApplicable(Subject subject, String reason) {
    if (subject.isDeclared) {
      settled.add(Obligation.open(Kind.LINK, subject.name).notApplicable(reason));
    }
  }

  /** Only a plan with an agenda claims to cover the links between services. */
  private void checkSpared(Subject subject) {
    Link link = links.betweenServices(subject.name).orElse(null);
    if (agenda.parts().isEmpty() || link == null || link.from().equals(link.to())) {
      notApplicable(subject, "no fault of the plan selected it");
    } else if (subject.isIdle()) {
      notApplicable(subject, "it carried no traffic");
    } else if (agenda.exempts(link.from())
        || agenda.exempts(link.to())
        || (subject.isDeclared && agenda.covers(link.from()))) {
      notApplicable(subject, "the plan left it out");
    } else {
      gaps.add(
          Gap.of(
              Cause.LINK_UNPLANNED,
              subject.name,
              subject.isDeclared
                  ? "The link %s had no faults: add Plan.dependenciesOf(\"%s\") with Plan.together."
                      .formatted(subject.name, link.from())
                  : "The link %s was used, but had no faults: declare it with dependsOn."
                      .formatted(subject.name)));
    }
  }

  private void checkDisturbed(Subject subject) {
    var faults = subject.needingTraffic();
    if (faults.isEmpty()) {
      notApplicable(subject, "its faults are declared withoutTraffic()");
      return;
    }
    gaps.addAll(unconfirmed(subject, faults));
    long confirmed = faults.stream().filter(AppliedFault::isConfirmed).count();
    if (subject.isIdle()) {
      notApplicable(subject, "it carried no traffic");
    } else if (confirmed > 0 && hadNoPackets(subject)) {
      notApplicable(subject, "no traffic was observed on it during its faults");
    } else if (confirmed == 0) {
      notApplicable(subject, "no fault took effect on it");
    } else {
      long requests = subject.uses.stream().mapToLong(LinkUse::requests).sum();
      long strays =
          subject.uses.stream()
              .filter(LinkUse::isUsed)
              .mapToLong(use -> use.strays().count())
              .max()
              .orElse(0);
      String direct =
          strays == 0
              ? wiring.shownBy(subject.name).orElse("no bypass seen")
              : strays + " direct from an unknown sender";
      settled.add(
          Obligation.open(Kind.LINK, subject.name)
              .met(
                  "%d of %d faults confirmed".formatted(confirmed, faults.size())
                      + (requests == 0 ? "" : ", " + requests + " requests, " + direct)));
    }
  }

  private boolean hadNoPackets(Subject subject) {
    return subject.uses.isEmpty()
        && packets
            .filter(use ->
                use.links().stream()
                    .noneMatch(one -> links.subject(one.from(), one.to()).equals(subject.name)))
            .isPresent();
  }

  /**
   * Each kind of fault that the plan aims at a link by name must take effect there. A link that
   * random faults select needs any one of them, if it is in use.
   */
  private List<Gap> unconfirmed(Subject subject, List<AppliedFault> faults) {
    var groups = new LinkedHashMap<String, List<AppliedFault>>();
    for (AppliedFault fault : faults) {
      fault
          .impact()
          .namedShape()
          .filter(any -> !agenda.isAuxiliary(fault))
          .filter(any -> (subject.isDeclared && !links.services().isEmpty()) || hasTwoEnds(fault))
          .map(shape -> links.services().isEmpty() ? fault.kind() + " " + shape : fault.kind())
          .ifPresent(name -> groups.computeIfAbsent(name, any -> new ArrayList<>()).add(fault));
    }
    if (groups.isEmpty()
        && subject.isUsed()
        && !faults.stream().allMatch(one -> one.id().isOfExperiment())) {
      groups.put("any fault", faults);
    }
    // A fault of several links is confirmed by the traffic of one, which an idle link is not.
    boolean isUnused = subject.isDeclared && subject.isIdle();
    groups
        .values()
        .removeIf(group ->
            group.stream().allMatch(this::isReportedByKind)
                || (!isUnused && group.stream().anyMatch(this::isConfirmedAfterLastRestart)));
    if (groups.isEmpty()) {
      return List.of();
    }
    var first = groups.values().iterator().next();
    AppliedFault last = first.get(first.size() - 1);
    String why =
        isUnused
            ? "It carried no traffic: is its address in use?"
            : "Last observation: " + last.probe().observation();
    boolean wasConfirmedEarlier =
        groups.values().stream().flatMap(List::stream).anyMatch(AppliedFault::isConfirmed);
    String text =
        "Never confirmed on %s%s: %s. %s"
            .formatted(
                LinkFacts.name(subject.name),
                !isUnused && wasConfirmedEarlier ? " after the last restart" : "",
                Agenda.listed(List.copyOf(groups.keySet())),
                FaultNotes.sentence(why));
    // An exploration must test each declared link, but may select any other just once and in vain.
    // The waiver of one kind must not cover another.
    return subject.isDeclared
        ? List.of(Gap.of(Cause.LINK_UNTESTED, subject.name, text))
        : groups.values().stream()
            .map(group -> Gap.of(Cause.FAULT_UNCONFIRMED, group.get(group.size() - 1).kind(), text))
            .distinct()
            .toList();
  }

  private boolean isConfirmedAfterLastRestart(AppliedFault fault) {
    return fault.isConfirmed() && !agenda.precedesRestart(fault, timeline);
  }

  /** Returns whether a fault's links join just two services, or two nodes outside a stack. */
  private boolean hasTwoEnds(AppliedFault fault) {
    return fault.targets().links().stream()
            .flatMap(link -> Stream.of(link.from(), link.to()))
            .map(node -> links.serviceOf(node).map(LinkFacts.Service::name).orElse(node))
            .distinct()
            .count()
        <= 2;
  }

  /** Outside a stack, a second finding would add nothing to that about the kind of fault. */
  private boolean isReportedByKind(AppliedFault fault) {
    return links.services().isEmpty()
        && timeline.faults().stream()
            .noneMatch(one -> one.kind().equals(fault.kind()) && one.isConfirmed());
  }

  /** A plan for a service's dependencies misses those that the trial does not know. */
  private Optional<Gap> undeclared(String service) {
    String text =
        "%s uses a server at %s, which had no faults: declare it with Service.running and"
            + " dependsOn.";
    return links.services().stream()
        .filter(one -> one.name().equals(service))
        .flatMap(one -> one.nodes().stream())
        .flatMap(node -> Stream.ofNullable(links.undeclared().get(node)))
        .findFirst()
        .map(address ->
            Gap.of(
                Cause.LINK_UNPLANNED, service + "->undeclared", text.formatted(service, address)));
  }

  /** A plan for a service's dependencies returns error statuses only where HTTP is declared. */
  private Optional<Gap> undeclaredHttp(Subject subject, Link link) {
    String receiver = link.to();
    boolean lacksErrors =
        subject.isDeclared
            && agenda.covers(link.from())
            && subject.faults.stream().noneMatch(fault -> fault.kind().equals("http-error"));
    return Optional.ofNullable(links.undeclaredHttp().get(receiver))
        .filter(any -> lacksErrors)
        .map(scheme -> undeclaredHttp(link, scheme));
  }

  /** Returns the finding about a link whose receiver is not declared with its scheme. */
  public static Gap undeclaredHttp(Link link, String scheme) {
    String text =
        scheme.equals("http")
            ? "The link %s carried HTTP, but met no error status: declare %s with .http()."
            : "The link %s carried TLS, and met no error status: declare %s with .https(),"
                + " or waive this finding if it is not HTTPS.";
    return Gap.of(Cause.LINK_UNPLANNED, link.name(), text.formatted(link.name(), link.to()));
  }

  private Gap hung(LinkFacts.Silenced link) {
    return Gap.of(
        Cause.CONNECTIONS_HUNG,
        links.subject(link.from(), link.to()),
        ("%s still waited for %s on %d of its silenced connections after %d s: its timeout is"
                + " longer than that, or missing.")
            .formatted(link.from(), link.to(), link.hung(), link.longest().toSeconds()));
  }
}
