package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.facts.internal.shared.LinkFacts;
import dev.ordeal.checkers.facts.internal.shared.LinkUse;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTargets.Link;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.Observers;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the real traffic passed through the proxies that some faults disturbed.
 *
 * @param successes the successful operations of the load
 */
record LinkWiring(LinkFacts links, long successes) {
  static LinkWiring of(LinkFacts links, History history) {
    long successes = 0;
    for (int at = 0; at < history.size() && !links.uses().isEmpty(); at++) {
      successes += history.type(at) == Op.Type.OK && Observers.isLoad(history, at) ? 1 : 0;
    }
    return new LinkWiring(links, successes);
  }

  /**
   * Returns a finding if a node bypassed a link that a fault selected or could have. Random shapes
   * prefer the links with traffic, and so avoid just those that are bypassed.
   */
  Optional<Gap> bypassed(String subject, List<AppliedFault> faults, List<LinkUse> uses) {
    return LinkFacts.bypass(
        subject,
        uses.stream()
            .filter(use -> !use.directPorts().isEmpty())
            .filter(
                use ->
                    faults.stream()
                        .anyMatch(
                            fault ->
                                !fault.needsNoTraffic()
                                    && (disturbs(fault, use)
                                        || fault.maySelect(use.from(), use.to()))))
            .toList());
  }

  private static boolean disturbs(AppliedFault fault, LinkUse use) {
    var disturbed = fault.targets().links();
    return disturbed.contains(new Link(use.from(), use.to()))
        || disturbed.contains(new Link(use.to(), use.from()));
  }

  /** Returns a finding if traffic may have bypassed the disturbed links of a subject unseen. */
  Optional<Gap> unverified(String subject, List<AppliedFault> faults, List<LinkUse> uses) {
    var targeted = targeted(faults, uses);
    return blindness(subject, faults, targeted)
        .or(() -> sideChannel(targeted))
        .or(() -> strays(targeted))
        .map(
            why ->
                Gap.of(
                    Cause.LINK_UNVERIFIED,
                    subject,
                    "It was not verified that the real traffic uses %s: %s."
                        .formatted(LinkFacts.name(subject), why)));
  }

  /**
   * Returns a finding if stray traffic could not be measured. For the clients, it is enough that
   * the proxies carried requests for most operations.
   */
  Optional<Gap> unmeasured(String subject, List<AppliedFault> faults, List<LinkUse> uses) {
    if (subject.equals(LinkFacts.CLIENTS)
        && 2 * uses.stream().mapToLong(LinkUse::requests).sum() >= successes) {
      return Optional.empty();
    }
    String text = "Some direct connections could have bypassed %s unnoticed: %s.";
    return targeted(faults, uses).stream()
        .map(use -> use.strays().unmeasured())
        .filter(why -> !why.isEmpty())
        .findFirst()
        .map(
            why ->
                Gap.of(
                    Cause.LINK_UNMEASURED, subject, text.formatted(LinkFacts.name(subject), why)));
  }

  private List<LinkUse> targeted(List<AppliedFault> faults, List<LinkUse> uses) {
    return uses.stream()
        .filter(use -> isCaller(use) && faults.stream().anyMatch(fault -> disturbs(fault, use)))
        .toList();
  }

  private Optional<String> blindness(
      String subject, List<AppliedFault> faults, List<LinkUse> targeted) {
    if (faults.stream().anyMatch(AppliedFault::isTrafficUnverified)) {
      return Optional.of(
          "the proxies do not report traffic. For containers, use ProxyServer.embedded()");
    }
    boolean isBlind =
        !subject.equals(LinkFacts.CLIENTS)
            && (links.mayMissBypass()
                || faults.stream().anyMatch(AppliedFault::isBypassUnverified));
    return targeted.stream()
        .filter(LinkUse::isHidden)
        .map(LinkUse::from)
        .findFirst()
        .or(() -> Optional.of("the nodes").filter(any -> isBlind))
        .map(
            ("the sockets of %s could not be read. A process must run as this user, and a container"
                    + " on a remote engine needs cat")
                ::formatted);
  }

  private Optional<String> sideChannel(List<LinkUse> targeted) {
    String text =
        "%s may also reach %s at its %s, past the TCP proxies. Use packets(), or waive this if it"
            + " does not";
    return targeted.stream()
        .filter(use -> !use.sideChannel().isEmpty())
        .findFirst()
        .map(use -> text.formatted(use.from(), use.to(), use.sideChannel()));
  }

  private static Optional<String> strays(List<LinkUse> targeted) {
    String text =
        "%s was used directly at its %s about %d times, outside the calls of observers and probes."
            + " If %s does that, let it use only the link's address. If a background thread of the"
            + " test does, move that work into the observer, or waive this";
    return targeted.stream()
        .filter(use -> use.strays().recurs())
        .findFirst()
        .map(
            use ->
                text.formatted(
                    use.to(),
                    use.strays().target(),
                    use.strays().count(),
                    use.from().equals(LinkFacts.CLIENTS) ? "a client" : use.from()));
  }

  /** A dependency has a proxy to its dependent as well, but is not expected to connect. */
  private boolean isCaller(LinkUse use) {
    return use.isUsed()
        || links.services().isEmpty()
        || links
            .serviceOf(use.from())
            .flatMap(
                from ->
                    links.serviceOf(use.to()).map(to -> from.dependencies().contains(to.name())))
            .orElse(false);
  }
}
