package dev.ordeal.checkers.internal.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Infers what a nemesis function does from its name, such as {@code start-partition}, {@code
 * kill-kv}, {@code net-stop} or {@code del-shuffle-leader}.
 *
 * <p>The recognised words come from Jepsen's nemeses (the namespaces {@code jepsen.nemesis}, {@code
 * .combined}, {@code .time}, {@code .file} and {@code .membership}), from tests that follow their
 * conventions, and from Ordeal.
 *
 * @param words the words of the name, without those that only refer to nodes
 * @param isOfNodes whether it had such a word, as {@code stop-node} has
 */
record FaultName(List<String> words, boolean isOfNodes) {
  /** The name of a function that does not occur in the history. */
  static final FaultName NONE = new FaultName(List.of(), false);

  private static final int LENGTH_MAX = 200;

  /** Words that carry no information: {@code kill-node} means the same as {@code kill}. */
  private static final Set<String> NODES =
      set(
          "all node nodes db dbs database process processes server servers service services daemon"
              + " instance instances cluster member members replica replicas the a an of random"
              + " some one");

  /** Verbs of functions that only observe, wait or log. */
  private static final Set<String> HARMLESS =
      set(
          "check log wait sleep noop nothing status list phase watch unwatch hit skip view"
              + " refresh collect dump snapshot info agenda points");

  /** Verbs of faults that need no heal, although their effect may last. */
  private static final Set<String> MOMENTARY =
      set(
          "restart reboot join rejoin grow add compact defrag flush transfer move rebalance shuffle"
              + " elect upgrade merge backup bitflip truncate corrupt wipe lose");

  private static final Set<String> DOWN =
      set("kill crash stop terminate shutdown down halt destroy");
  private static final Set<String> STILL = set("pause suspend freeze hang stall hammer stop");
  private static final Set<String> APART = set("partition isolate cut disconnect split part");
  private static final Set<String> REMOVED = set("leave remove");
  private static final Set<String> SKEWED = set("bump strobe skew jump shift");
  private static final Set<String> WEAK = set("slow flaky delay lossy drop");

  /** For each verb, the verbs of the faults that it ends. */
  private static final Map<String, Set<String>> ENDS = new HashMap<>();

  static {
    ends("start restart revive up", DOWN);
    ends("resume continue cont thaw", STILL);
    ends("connect reconnect", APART);
    ends("join rejoin add", REMOVED);
    ends("reset", SKEWED);
    ends("fast reliable", WEAK);
    ends("stop", set("start begin"));
    ends("grow", set("shrink"));
    ends("shrink", set("grow"));
    ends("leave", set("join"));
    ends("remove", set("add"));
    ends("disable", set("enable"));
    ends("enable", set("disable"));
    ends("off", set("on"));
    ends("on", set("off"));
  }

  /** Verbs that end the fault that the rest of the name refers to. */
  private static final Set<String> HEALING_VERBS =
      set(
          "heal recover restore repair mend fix undo revert clear end finish free release feed"
              + " hasten del delete unset");

  /** Verbs that, on their own, end every fault that has no more specific heal. */
  private static final Set<String> GENERAL =
      set("heal recover restore repair mend fix undo revert");

  /** Verbs that never begin a fault, even if no fault precedes them. */
  private static final Set<String> ONLY_END =
      set("resume continue cont thaw revive reconnect rejoin reset");

  /**
   * Nouns that name a fault rather than a component, so that {@code stop} with one of them is a
   * heal.
   */
  private static final Set<String> FAULTS =
      set("partition packet net network skew split ring slow fault");

  /** Heals and their faults that no rule pairs. */
  private static final Map<List<String>, List<String>> ODD =
      Map.of(
          List.of("restart", "after", "tear"), List.of("torn", "write"),
          List.of("replace", "disk"), List.of("lose", "disk"),
          List.of("join", "new"), List.of("replace"));

  /** Jepsen's fault that restores old chunks of a file. Despite its name, it is not a heal. */
  private static final List<String> OLD_PIECES = List.of("restore", "file", "chunks");

  private static Set<String> set(String words) {
    return Set.of(words.split(" "));
  }

  private static void ends(String verbs, Set<String> others) {
    set(verbs).forEach(verb -> ENDS.put(verb, others));
  }

  static FaultName of(String f) {
    var spaced =
        f.substring(0, Math.min(LENGTH_MAX, f.length()))
            .replaceAll("(\\p{Ll})([\\p{Lu}\\p{Nd}])", "$1 $2");
    var all = List.of(spaced.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{Nd}]+"));
    return new FaultName(
        all.stream().filter(word -> !word.isEmpty() && !NODES.contains(word)).toList(),
        all.stream().anyMatch(word -> NODES.contains(word) && !word.equals("all")));
  }

  boolean isHarmless() {
    return words.contains("check") || (!words.isEmpty() && HARMLESS.contains(words.get(0)));
  }

  boolean isMomentary() {
    return !words.isEmpty() && MOMENTARY.contains(words.get(0));
  }

  /**
   * Returns whether the name is just {@code start} or {@code stop}, which may refer to a process or
   * to a fault.
   */
  boolean isVague() {
    return words.equals(List.of("stop")) || words.equals(List.of("start"));
  }

  /** Returns whether the function ends every fault that has no more specific heal. */
  boolean isGeneral() {
    return words.size() == 1 && GENERAL.contains(words.get(0));
  }

  /** Returns whether the function can only be a heal. */
  boolean onlyEnds() {
    boolean isStop = words.contains("stop") && words.stream().anyMatch(FAULTS::contains);
    boolean isHealing =
        isGeneral() || (words.size() > 1 && words.stream().anyMatch(HEALING_VERBS::contains));
    boolean isOther = isStop || isHealing || words.stream().anyMatch(ONLY_END::contains);
    return isOther && !words.equals(OLD_PIECES);
  }

  /** Returns whether this function starts a component that the other one stopped or paused. */
  boolean startsWhatWasStopped(FaultName other) {
    return words.contains("start")
        && other.words.stream()
            .filter(verb -> DOWN.contains(verb) || STILL.contains(verb))
            .anyMatch(verb -> isOf(without(words, "start"), other, verb));
  }

  /** Returns whether this name is the whole other name plus a verb that means "end". */
  boolean namesAndEnds(FaultName other) {
    return words.size() == other.words.size() + 1
        && words.stream()
            .filter(verb -> HEALING_VERBS.contains(verb) || verb.equals("stop"))
            .anyMatch(verb -> without(words, verb).equals(other.words));
  }

  /** Returns whether the names suggest that this function heals the other one. */
  boolean ends(FaultName other) {
    if (isOfNodes && words.equals(List.of("stop")) && other.words.size() > 1) {
      return false;
    }
    return namesAndEnds(other)
        || other.words.equals(ODD.get(words))
        || words.stream().anyMatch(verb -> ends(verb, without(words, verb), other));
  }

  private static boolean ends(String verb, List<String> rest, FaultName other) {
    String undone = verb.startsWith("un") ? verb.substring(2) : "";
    return other.words.stream()
        .anyMatch(done ->
            ENDS.getOrDefault(verb, Set.of()).contains(done) && isOf(rest, other, done)
                || HEALING_VERBS.contains(verb) && !rest.isEmpty() && isOf(rest, other, done)
                || done.equals(undone) && isOf(rest, other, done));
  }

  /** Returns whether the other name applies the verb to these objects, or no object is given. */
  private static boolean isOf(List<String> things, FaultName other, String verb) {
    return things.isEmpty() || things.equals(without(other.words, verb));
  }

  private static List<String> without(List<String> words, String word) {
    var rest = new ArrayList<>(words);
    rest.remove(word);
    return rest;
  }
}
