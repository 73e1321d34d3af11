package dev.ordeal.checkers.timeline.internal.shared;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What the name of a nemesis's function says that it does: {@code start-partition}, {@code
 * kill-kv}, {@code net-stop}, {@code del-shuffle-leader}.
 *
 * <p>The words are those of Jepsen's nemeses (the namespaces {@code jepsen.nemesis}, {@code
 * .combined}, {@code .time}, {@code .file} and {@code .membership}), of tests that follow them, and
 * of Ordeal.
 *
 * @param words its words, without those that only say that nodes are meant
 */
record FaultName(List<String> words) {
  /** That of a function which no history named. */
  static final FaultName NONE = new FaultName(List.of());

  private static final int LENGTH_MAX = 200;

  /** They narrow nothing down: to kill a node is to kill. */
  private static final Set<String> NODES =
      set(
          "all node nodes db dbs database process processes server servers service services daemon"
              + " instance instances cluster member members replica replicas the a an of random"
              + " some one");

  /** They look, wait or tell, and harm nobody. */
  private static final Set<String> HARMLESS =
      set(
          "check log wait sleep noop nothing status list phase watch unwatch hit skip view"
              + " refresh collect dump snapshot info");

  /** They are over as soon as they are done, though what they did may stay. */
  private static final Set<String> MOMENTARY =
      set(
          "restart reboot join rejoin grow add compact defrag flush transfer move rebalance shuffle"
              + " elect upgrade merge backup");

  private static final Set<String> DOWN =
      set("kill crash stop terminate shutdown down halt destroy");
  private static final Set<String> STILL = set("pause suspend freeze hang stall hammer stop");
  private static final Set<String> APART =
      set("leave partition isolate cut disconnect split remove part");
  private static final Set<String> SKEWED = set("bump strobe skew jump shift");
  private static final Set<String> WEAK = set("slow flaky delay lossy drop");

  /** Per verb the verbs of what it ends. */
  private static final Map<String, Set<String>> ENDS = new HashMap<>();

  static {
    ends("start restart revive up", DOWN);
    ends("resume continue cont thaw", STILL);
    ends("join rejoin connect reconnect add", APART);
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

  /** They end whatever is named beside them. */
  private static final Set<String> CURES =
      set(
          "heal recover restore repair mend fix undo revert clear end finish free release feed"
              + " hasten del delete unset");

  /** Alone, they end whatever nothing else ends. */
  private static final Set<String> GENERAL =
      set("heal recover restore repair mend fix undo revert");

  /** They do nothing but end: with nothing before them, there was nothing to end. */
  private static final Set<String> ONLY_END =
      set("resume continue cont thaw revive reconnect rejoin reset");

  /** What can be stopped and is no part of a system. */
  private static final Set<String> FAULTS =
      set("partition packet net network skew split ring slow fault");

  /** Pairs that no rule finds. */
  private static final Map<List<String>, List<String>> ODD =
      Map.of(
          List.of("restart", "after", "tear"), List.of("torn", "write"),
          List.of("replace", "disk"), List.of("lose", "disk"),
          List.of("join", "new"), List.of("replace"));

  /** Jepsen puts old pieces of a file back: that is the fault, not its end. */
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
    return new FaultName(
        Arrays.stream(spaced.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{Nd}]+"))
            .filter(word -> !word.isEmpty() && !NODES.contains(word))
            .toList());
  }

  boolean isHarmless() {
    return words.contains("check") || (!words.isEmpty() && HARMLESS.contains(words.get(0)));
  }

  boolean isMomentary() {
    return !words.isEmpty() && MOMENTARY.contains(words.get(0));
  }

  /** Whether it says no more than that something starts or stops: a process, or a nemesis. */
  boolean isVague() {
    return words.equals(List.of("stop")) || words.equals(List.of("start"));
  }

  /** Whether it ends whatever nothing else ends. */
  boolean isGeneral() {
    return words.size() == 1 && GENERAL.contains(words.get(0));
  }

  /** Whether it can only be meant to end something. */
  boolean onlyEnds() {
    boolean isStop = words.contains("stop") && words.stream().anyMatch(FAULTS::contains);
    boolean isCure = isGeneral() || (words.size() > 1 && words.stream().anyMatch(CURES::contains));
    boolean isOther = isStop || isCure || words.stream().anyMatch(ONLY_END::contains);
    return isOther && !words.equals(OLD_PIECES);
  }

  /** Whether it starts what the other, which may only have paused it, belongs to. */
  boolean startsWhatWasStopped(FaultName other) {
    return words.contains("start")
        && other.words.stream()
            .filter(verb -> DOWN.contains(verb) || STILL.contains(verb))
            .anyMatch(verb -> isOf(without(words, "start"), other, verb));
  }

  /** Whether it is a word for ending, beside the whole name of the other. */
  boolean namesAndEnds(FaultName other) {
    return words.size() == other.words.size() + 1
        && words.stream()
            .filter(verb -> CURES.contains(verb) || verb.equals("stop"))
            .anyMatch(verb -> without(words, verb).equals(other.words));
  }

  /** Whether it ends the other, by their names. */
  boolean ends(FaultName other) {
    return namesAndEnds(other)
        || other.words.equals(ODD.get(words))
        || words.stream().anyMatch(verb -> ends(verb, without(words, verb), other));
  }

  private static boolean ends(String verb, List<String> rest, FaultName other) {
    String undone = verb.startsWith("un") ? verb.substring(2) : "";
    return other.words.stream()
        .anyMatch(
            done ->
                ENDS.getOrDefault(verb, Set.of()).contains(done) && isOf(rest, other, done)
                    || CURES.contains(verb) && !rest.isEmpty() && isOf(rest, other, done)
                    || done.equals(undone) && isOf(rest, other, done));
  }

  /** Whether the other does this verb to the same things, or this is about all things. */
  private static boolean isOf(List<String> things, FaultName other, String verb) {
    return things.isEmpty() || things.equals(without(other.words, verb));
  }

  private static List<String> without(List<String> words, String word) {
    var rest = new ArrayList<>(words);
    rest.remove(word);
    return rest;
  }
}
