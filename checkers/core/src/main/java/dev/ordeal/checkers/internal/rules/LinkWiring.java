package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.events.Impact.Caveat;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.facts.BypassSigns;
import dev.ordeal.checkers.internal.facts.ClientRequests;
import dev.ordeal.checkers.internal.facts.DisturbedProxies;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkProof;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether the real traffic passed through the proxies that some faults disturbed.
 *
 * @param unnamed the disturbed links that no fault in the history names
 * @param successes the successful operations of the load
 * @param requests empty if the clients cannot bypass their links, and for older runs
 */
record LinkWiring(
    LinkFacts links,
    List<LinkProof> proofs,
    Set<Link> unnamed,
    long successes,
    Optional<ClientRequests> requests) {
  static LinkWiring of(RunFacts facts) {
    LinkFacts links = LinkFacts.in(facts.recorded()).orElse(LinkFacts.NONE);
    History history = facts.timeline().history();
    long successes = 0;
    for (int at = 0; at < history.size() && !links.uses().isEmpty(); at++) {
      successes += history.type(at) == Op.Type.OK && Observers.isLoad(history, at) ? 1 : 0;
    }
    var unnamed = new HashSet<>(DisturbedProxies.in(facts.recorded()).links());
    facts.timeline().faults().forEach(fault -> unnamed.removeAll(fault.targets().links()));
    return new LinkWiring(
        links,
        LinkProof.in(facts.recorded()),
        unnamed,
        successes,
        ClientRequests.in(facts.recorded()));
  }

  /** Returns the subjects of the links that only custom faults have disturbed. */
  List<String> unnamedSubjects() {
    return unnamed.stream().map(link -> links.subject(link.from(), link.to())).toList();
  }

  private Optional<LinkProof> proof(String subject) {
    return proofs.stream().filter(one -> one.subject().equals(subject)).findFirst();
  }

  /** Returns how a subject was shown to carry its traffic without a complete measurement. */
  Optional<String> shownBy(String subject) {
    return proof(subject).filter(LinkProof::holds).map(LinkProof::text);
  }

  /** Returns what a cut showed, if it left a subject undecided. */
  private Optional<String> undecidedCut(String subject) {
    return proof(subject).map(LinkProof::observation).filter(text -> !text.isEmpty());
  }

  /**
   * Returns a finding if a node bypassed a link that a fault selected or could have. Random shapes
   * prefer the links with traffic, and so avoid just those that are bypassed.
   */
  Optional<Gap> bypassed(String subject, List<AppliedFault> faults, List<LinkUse> uses) {
    return LinkFacts.bypass(subject, selectable(faults, uses));
  }

  /**
   * Returns the findings if such a link had signs of a bypass, or could have been bypassed unseen.
   *
   * @param disturbing the faults that selected the subject and need its traffic
   */
  List<Gap> doubts(
      String subject,
      List<AppliedFault> faults,
      List<AppliedFault> disturbing,
      List<LinkUse> uses) {
    var callers = selectable(faults, uses).stream().filter(links::isCaller).toList();
    var unverified =
        new BypassSigns(links)
            .find(subject, callers)
            .or(() ->
                blindness(subject, disturbing, callers)
                    .map(why -> BypassSigns.unverified(subject, why)));
    return Stream.concat(unverified.stream(), unmeasured(subject, callers).stream()).toList();
  }

  /**
   * Returns a finding if the clients' links were disturbed, but neither their requests nor a cut
   * show that the operations use them. A fault that names its requests cannot mistake a health
   * check for them.
   *
   * @param disturbing the faults that selected these links and need their traffic
   */
  Optional<Gap> unprovenClients(List<AppliedFault> disturbing) {
    String subject = LinkFacts.CLIENTS;
    boolean isCustom = unnamedSubjects().contains(subject);
    boolean isDisturbed =
        isCustom
            || disturbing.stream()
                .anyMatch(
                    one -> one.isConfirmed() && !one.impact().parameters().containsKey("request"));
    if (!isDisturbed
        || requests.map(ClientRequests::showUse).orElse(true)
        || proof(subject).filter(one -> one.method() == LinkProof.Method.CUT).isPresent()) {
      return Optional.empty();
    }
    String text =
        "The faults on the links of the clients may have met only a health check or a handshake:"
            + " %s. Send the operations to node.address(). If this is intended, %s.";
    return Optional.of(
        Gap.of(
            Cause.LINK_UNMEASURED,
            subject,
            text.formatted(
                undecidedCut(subject).orElse("the requests there did not match the operations"),
                isCustom ? "waive this finding" : "use .withoutTraffic()")));
  }

  private List<LinkUse> selectable(List<AppliedFault> faults, List<LinkUse> uses) {
    return uses.stream()
        .filter(use ->
            includes(unnamed, use) || faults.stream().anyMatch(fault -> maySelect(fault, use)))
        .toList();
  }

  /** Random shapes choose only among the nodes. */
  private static boolean maySelect(AppliedFault fault, LinkUse use) {
    boolean isOfNode = !use.from().equals(LinkFacts.CLIENTS);
    return !fault.impact().needsNoTraffic()
        && (includes(fault.targets().links(), use)
            || (isOfNode && fault.maySelect(use.from(), use.to())));
  }

  private static boolean includes(Set<Link> disturbed, LinkUse use) {
    return disturbed.contains(new Link(use.from(), use.to()))
        || disturbed.contains(new Link(use.to(), use.from()));
  }

  /**
   * Returns a finding if stray traffic could not be measured. For the clients, it is enough that
   * the proxies carried a request for each successful operation.
   */
  private Optional<Gap> unmeasured(String subject, List<LinkUse> callers) {
    if (shownBy(subject).isPresent()
        || (subject.equals(LinkFacts.CLIENTS) && hasRequestPerSuccess())) {
      return Optional.empty();
    }
    String text = "Some direct connections could have bypassed %s unnoticed: %s.";
    return callers.stream()
        .map(use -> use.strays().unmeasured())
        .filter(why -> !why.isEmpty())
        .findFirst()
        .map(why -> undecidedCut(subject).orElse(why))
        .map(why ->
            Gap.of(Cause.LINK_UNMEASURED, subject, text.formatted(LinkFacts.name(subject), why)));
  }

  /** The total alone could consist of the retries and the failures of another function. */
  private boolean hasRequestPerSuccess() {
    long total =
        links.uses().stream()
            .filter(use -> use.from().equals(LinkFacts.CLIENTS))
            .mapToLong(LinkUse::requests)
            .sum();
    return total >= successes && requests.filter(ClientRequests::suggestBypass).isEmpty();
  }

  private Optional<String> blindness(
      String subject, List<AppliedFault> faults, List<LinkUse> callers) {
    if (faults.stream().anyMatch(one -> one.has(Caveat.TRAFFIC_UNVERIFIED))) {
      return Optional.of(
          "the proxies do not report traffic. For containers, use ProxyServer.embedded()");
    } else if (shownBy(subject).isPresent()) {
      return Optional.empty();
    }
    boolean isBlind =
        !subject.equals(LinkFacts.CLIENTS)
            && (!faults.isEmpty() || unnamedSubjects().contains(subject))
            && (links.mayMissBypass()
                || faults.stream().anyMatch(one -> one.has(Caveat.BYPASS_UNVERIFIED)));
    return callers.stream()
        .filter(LinkUse::isHidden)
        .map(LinkUse::from)
        .findFirst()
        .or(() -> Optional.of("the nodes").filter(any -> isBlind))
        .map(
            ("the sockets of %s could not be read. That needs the same user, lsof on macOS,"
                    + " and a container"
                    + " on a remote engine needs cat")
                ::formatted)
        .map(why -> undecidedCut(subject).map(cut -> cut + "; " + why).orElse(why));
  }
}
