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
 * @param observations the calls of observers, each of which may open a direct connection
 * @param steps the operations of the nemesis, each of which may check a node directly
 */
record LinkWiring(LinkFacts links, long successes, long observations, long steps) {
  /** So few direct connections may be those of a setup hook. */
  private static final int FEW = 10;

  /** Up to this many coincidences are attributed to unrelated sockets. */
  private static final int MAX_UNRELATED = 2;

  static LinkWiring of(LinkFacts links, History history) {
    long successes = 0;
    long observations = 0;
    long steps = 0;
    for (int at = 0; at < history.size() && !links.uses().isEmpty(); at++) {
      successes += history.type(at) == Op.Type.OK && Observers.isLoad(history, at) ? 1 : 0;
      observations +=
          history.type(at) == Op.Type.INVOKE && Observers.isObservation(history.f(at)) ? 1 : 0;
      steps += history.type(at) == Op.Type.INVOKE && history.process(at) == Op.NEMESIS ? 1 : 0;
    }
    return new LinkWiring(links, successes, observations, steps);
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
    var targeted =
        uses.stream()
            .filter(use -> faults.stream().anyMatch(fault -> disturbs(fault, use)))
            .toList();
    long requests = uses.stream().mapToLong(LinkUse::requests).sum();
    return blindness(subject, faults, targeted)
        .or(() -> sideChannel(targeted))
        .or(() -> coincidences(targeted))
        .or(
            () ->
                targeted.stream()
                    .filter(use -> isDoubtful(use, requests))
                    .findFirst()
                    .map(use -> doubt(use, requests)))
        .map(
            why ->
                Gap.of(
                    Cause.LINK_UNVERIFIED,
                    subject,
                    "It was not verified that the real traffic uses %s: %s."
                        .formatted(LinkFacts.name(subject), why)));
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
        .filter(use -> use.isHidden() && isCaller(use))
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
        .filter(use -> !use.sideChannel().isEmpty() && isCaller(use))
        .findFirst()
        .map(use -> text.formatted(use.from(), use.to(), use.sideChannel()));
  }

  private Optional<String> coincidences(List<LinkUse> targeted) {
    String text =
        "%s and %s opened a socket at the same moment %d times, while no proxy or observer"
            + " connected. Do they use a Unix socket or an advertised address? If not, waive this";
    return targeted.stream()
        .filter(use -> use.coincidences() > MAX_UNRELATED && isCaller(use))
        .findFirst()
        .map(use -> text.formatted(use.from(), use.to(), use.coincidences()));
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

  /**
   * A direct connection of unknown owner may be an observer's. It is doubtful if there is one for
   * most operations, if they recur while no observer runs, or if it lasts while most operations
   * send nothing through the proxies.
   */
  private boolean isDoubtful(LinkUse use, long requests) {
    boolean isSparse = 2 * requests < successes;
    return isCaller(use)
        && (isSparse
            ? hasStrays(use) || use.isHeldDirectly()
            : hasStrays(use) && !use.from().equals(LinkFacts.CLIENTS));
  }

  private boolean hasStrays(LinkUse use) {
    return (successes > 0 && 2 * (use.strays() - observations) > successes)
        || use.unexplained() > Math.max(FEW, steps);
  }

  private String doubt(LinkUse use, long requests) {
    String direct =
        hasStrays(use)
            ? Math.max(use.strays(), use.unexplained()) + " or more short connections went"
            : "the test's JVM stayed connected";
    return ("the proxies carried %d requests for %d operations, while %s directly to %s. Does it"
            + " advertise its own address? If only test code connects directly, waive this")
        .formatted(requests, successes, direct, use.to());
  }
}
