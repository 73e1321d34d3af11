package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.FaultRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that only the codec knows how events are spelled in a history. It reads the sources,
 * because ArchUnit does not see string literals.
 */
abstract class EventRules {

  private static final Set<String> CODEC =
      Set.of("EventCodec", "EventReader", "EventWriter", "EventDetails", "Impact");

  /** The keys that decide a verdict, except those as common as {@code nodes}. */
  private static final String KEYS =
      "bit|probe|draw|late-ms|failed|down|unverified|applied-as|saw|timing|stepwise|auxiliary"
          + "|missed|untested|idle|at-starts|recovery-ms|cap-ms|timeout-ms|standbys|failed-starts"
          + "|failed-assertions|not-covered|extended-ms|forbidden-lines|searched-logs";

  /** The classes in which one of the words has another meaning. */
  private static final Map<String, Set<String>> HOMONYMS =
      Map.ofEntries(
          Map.entry("heal", Set.of("Control", "DiagramRows")),
          Map.entry("phase", Set.of("PhaseText")),
          Map.entry("watch", Set.of("LeaderCondition")),
          Map.entry("hit", Set.of("Protocol")),
          Map.entry("saw", Set.of("Protocol")),
          Map.entry("step", Set.of("PlanParser", "Place", "FailureText", "PageDetail")),
          Map.entry("points", Set.of("PointTable", "Agent", "Protocol", "Trigger", "PageData")),
          Map.entry("first-start", Set.of("DataArchives")),
          Map.entry("bit", Set.of("PageFaults", "ConclusionJson")),
          Map.entry("failed", Set.of("ClassArchive", "FaultSummary")),
          Map.entry("probe", Set.of("Declaration")));

  @Test
  void only_the_codec_knows_the_spelling_of_a_mark() {
    var words = Stream.concat(functions(), Stream.of(KEYS.split("\\|"))).toList();
    var literal = Pattern.compile("\"(" + String.join("|", words) + ")\"");
    var inCodec = new HashSet<String>();
    var offences = new ArrayList<String>();
    for (Library.Source file : Library.SOURCES) {
      String name = file.simpleName();
      String source = file.text();
      var found = literal.matcher(source).results().map(match -> match.group(1));
      if (CODEC.contains(name) && file.packageName().endsWith(".events")) {
        found.forEach(inCodec::add);
        assertThat(source)
            .as("the codec exports no spelling")
            .doesNotContain("public static final String");
      } else {
        found
            .filter(word -> !HOMONYMS.getOrDefault(word, Set.of()).contains(name))
            .forEach(word -> offences.add(name + " spells \"" + word + "\": use a RunEvent"));
      }
    }
    assertThat(inCodec).containsAll(words);
    assertThat(offences).isEmpty();
  }

  /** Other code uses a {@code FaultTargets.Link}, or asks an experiment for its type of target. */
  @Test
  void one_class_parses_the_name_of_a_link() {
    var search =
        Pattern.compile(
            "(contains|split|[iI]ndexOf|startsWith|endsWith|matches)"
                + "\\(\\s*(\"->\"|[\\w.]*\\bARROW)");

    assertThat(Library.SOURCES)
        .filteredOn(source -> search.matcher(source.text()).find())
        .extracting(Library.Source::simpleName)
        // The output of lsof has arrows between addresses.
        .containsExactlyInAnyOrder("FaultTargets", "Lsof");
  }

  private static Stream<String> functions() {
    return Stream.of(RunEvent.Request.class.getPermittedSubclasses())
        .filter(type -> type != FaultRequest.class)
        .map(type -> EventCodec.function(type.asSubclass(RunEvent.Request.class)));
  }

  /**
   * A timeline is read where a history enters, and is handed on from there. Each checker reads its
   * own, because {@code Checker.check} receives only the history.
   */
  @Test
  void only_entry_points_read_a_timeline() {
    var reading = Pattern.compile("FaultTimeline(\\.|::)(of|inferred)\\b");
    // Public methods that take a history.
    String api =
        "AvailabilityOf EndPhase EvidenceOf FaultSpan NodeFault RecoveryOf SequenceDiagram";
    // Runs, files and their reports. The last two read a history of their own making.
    String runs =
        "TrialSettings Run Settling Recheck RunEvidence FaultSummary Injections Observation"
            + " FailedRestarts ImportRule";
    String checkers =
        "ActionHistory ActiveFault ActiveNodes CommitCheck Crashes DamagedNodes ElectionCheckers"
            + " HiddenErrors LateMessages LockCheckers UnobservedKeys";

    assertThat(Library.SOURCES)
        .filteredOn(source -> reading.matcher(source.text()).find())
        .extracting(Library.Source::simpleName)
        .containsExactlyInAnyOrder(String.join(" ", api, runs, checkers).split(" "));
  }
}
