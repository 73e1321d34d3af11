package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.Gap;
import java.util.List;
import java.util.Optional;

/** Reports the traffic past a link that is not known to come from the link's sender. */
public record BypassSigns(LinkFacts links) {
  /** Returns a finding if some of the links of a subject had a side channel or stray traffic. */
  public Optional<Gap> find(String subject, List<LinkUse> uses) {
    var callers = uses.stream().filter(links::isCaller).toList();
    return sideChannel(callers).or(() -> strays(callers)).map(why -> unverified(subject, why));
  }

  /** Returns the finding {@code link-unverified} with a reason. */
  public static Gap unverified(String subject, String why) {
    return Gap.of(
        Gap.Cause.LINK_UNVERIFIED,
        subject,
        "It was not verified that the real traffic uses %s: %s."
            .formatted(LinkFacts.name(subject), why));
  }

  private static Optional<String> sideChannel(List<LinkUse> uses) {
    String text =
        "%s may also reach %s at its %s, past the TCP proxies. If it does, give it the"
            + " link's address, or use a backend's packets(); otherwise waive this";
    return uses.stream()
        .filter(use -> !use.sideChannel().isEmpty())
        .findFirst()
        .map(use -> text.formatted(use.from(), use.to(), use.sideChannel()));
  }

  private static Optional<String> strays(List<LinkUse> uses) {
    String text =
        "%s was used directly at its %s about %d times, outside the calls of observers and probes."
            + " If %s does that, let it use only the link's address. If the receiver calls"
            + " itself, let it use its advertised address. If a background thread of the test does,"
            + " move that work into the observer, or waive this";
    return uses.stream()
        .filter(use -> use.strays().recurs())
        .findFirst()
        .map(use ->
            text.formatted(
                use.to(),
                use.strays().target(),
                use.strays().count(),
                use.from().equals(LinkFacts.CLIENTS) ? "a client" : use.from()));
  }
}
