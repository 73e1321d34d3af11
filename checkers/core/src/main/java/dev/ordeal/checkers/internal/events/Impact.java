package dev.ordeal.checkers.internal.events;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an injection or a heal did.
 *
 * @param failure why it failed, if it did
 * @param nodes the nodes that it hit: none if it found no target, absent if it does not name any
 * @param down the targets that were down, if it found no other
 * @param grudges for each shape of a link fault, the senders per receiver
 * @param parameters the other parameters of the fault, or what a heal notes about it
 */
public record Impact(
    Optional<String> failure,
    Optional<List<String>> nodes,
    List<String> down,
    Map<String, Map<String, List<String>>> grudges,
    Map<String, String> parameters,
    Set<Caveat> caveats) {
  /** The impact of an operation that reports none. */
  public static final Impact NONE = onLinks(Map.of(), Map.of());

  private static final String TMPFS = "tmpfs";
  private static final Pattern NAMED_ENDS =
      Pattern.compile("(?!rest(->|\\|)).+(->|\\|)(?!rest$).+");
  private static final Pattern ANY_ENDS = Pattern.compile("(?!clients$|halves$|leader$)[^|>]+");
  private static final Pattern MILLIS = Pattern.compile("([0-9]{1,12})(?: ms)?");

  /** A way in which a fault, or the evidence of it, is weaker than planned. */
  public enum Caveat {
    /** The backend cannot probe the fault, so the clients' failures must confirm it. */
    EFFECT_UNVERIFIED("unverified", "effect"),
    /** The backend could not observe whether the system used the disturbed links. */
    TRAFFIC_UNVERIFIED("unverified", "traffic"),
    /** The backend could not observe whether nodes bypassed the links. Only older runs have it. */
    BYPASS_UNVERIFIED("unverified", "bypass"),
    /** A power loss only killed nodes, and left unsynced writes alone. */
    APPLIED_AS_KILL("applied-as", "kill"),
    /** It was only a kill because no node had data on its faulty disk. */
    DISKS_UNUSED("disks", "unused");

    final String key;
    final String word;

    Caveat(String key, String word) {
      this.key = key;
      this.word = word;
    }
  }

  /** Returns the impact of a fault of nodes. */
  public static Impact onNodes(List<String> nodes, Map<String, String> parameters) {
    return new Impact(
        Optional.empty(), Optional.of(nodes), List.of(), Map.of(), parameters, Set.of());
  }

  /** Returns the impact of a fault of links. */
  public static Impact onLinks(
      Map<String, Map<String, List<String>>> grudges, Map<String, String> parameters) {
    return new Impact(Optional.empty(), Optional.empty(), List.of(), grudges, parameters, Set.of());
  }

  /** Returns the impact of an operation that failed. */
  public static Impact failed(String why) {
    return new Impact(Optional.of(why), Optional.empty(), List.of(), Map.of(), Map.of(), Set.of());
  }

  /** Returns the impact of an injection whose targets, if there are any, are all down. */
  public static Impact noTarget(String why, List<String> down) {
    return new Impact(Optional.of(why), Optional.of(List.of()), down, Map.of(), Map.of(), Set.of());
  }

  /** Returns a copy with one more caveat. */
  public Impact with(Caveat caveat) {
    var all = EnumSet.of(caveat);
    all.addAll(caveats);
    return new Impact(failure, nodes, down, grudges, parameters, all);
  }

  /** Returns a copy that names the tmpfs mounts which the fault emptied, as in {@code db:/data}. */
  public Impact emptying(List<String> mounts) {
    if (mounts.isEmpty()) {
      return this;
    }
    var all = new LinkedHashMap<>(parameters);
    all.put(TMPFS, String.join(", ", mounts));
    return new Impact(failure, nodes, down, grudges, all, caveats);
  }

  /** Returns the tmpfs mounts that the fault emptied, as in {@code db:/data}. */
  public List<String> emptied() {
    return parameters.containsKey(TMPFS) ? List.of(parameters.get(TMPFS).split(", ")) : List.of();
  }

  /** Returns whether an injection found no node to hit. */
  public boolean hadNoTarget() {
    return nodes.filter(List::isEmpty).isPresent();
  }

  /** Returns the nodes and links that were hit. */
  public FaultTargets targets() {
    var links = new HashSet<Link>();
    for (var grudge : grudges.values()) {
      grudge.forEach((to, senders) -> senders.forEach(from -> links.add(new Link(from, to))));
    }
    return new FaultTargets(nodes.orElse(List.of()), links);
  }

  /** Returns the shape, such as {@code app->db}, if the plan names both ends of the links. */
  public Optional<String> namedShape() {
    return grudges.keySet().stream().filter(NAMED_ENDS.asMatchPredicate()).findFirst();
  }

  /** Returns whether a link fault's shape names no node, and does not exempt these two. */
  public boolean maySelect(String one, String other) {
    var exempt = List.of(parameters.getOrDefault("exempt", "").split(","));
    return grudges.keySet().stream().anyMatch(ANY_ENDS.asMatchPredicate())
        && Collections.disjoint(exempt, List.of(one, other));
  }

  /** Returns whether the plan states that the system need not use the disturbed links. */
  public boolean needsNoTraffic() {
    return "none".equals(parameters.get("traffic"));
  }

  /** Returns how long after its injection the fault ends by itself, if it does. */
  public Optional<Duration> expiry() {
    return Optional.of(MILLIS.matcher(parameters.getOrDefault("for", "")))
        .filter(Matcher::matches)
        .map(millis -> Duration.ofMillis(Long.parseLong(millis.group(1))));
  }
}
