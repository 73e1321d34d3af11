package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether a fault was seen to bite, by a probe and not by the word of who injected it.
 *
 * @param bit whether it was
 * @param how what the probe saw, in words
 */
public record ProbeResult(boolean bit, String how) {

  /** All of several; of none, nothing was seen. */
  public static ProbeResult all(List<ProbeResult> bites) {
    return new ProbeResult(
        !bites.isEmpty() && bites.stream().allMatch(ProbeResult::bit), words(bites));
  }

  /** One of several suffices. */
  public static ProbeResult any(List<ProbeResult> bites) {
    return new ProbeResult(bites.stream().anyMatch(ProbeResult::bit), words(bites));
  }

  /** What the info of an injection or a heal tells of it, if it does. */
  public static Optional<Boolean> told(Op info) {
    return info.value() instanceof Map<?, ?> told && told.get("bit") instanceof Boolean bit
        ? Optional.of(bit)
        : Optional.empty();
  }

  private static String words(List<ProbeResult> bites) {
    return bites.stream().map(ProbeResult::how).distinct().collect(Collectors.joining("; "));
  }
}
