package dev.ordeal.results.run.internal;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Phase.Part;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.history.internal.fields.PlainFields;
import dev.ordeal.results.run.Conclusion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts what earlier releases stored to the current format. The sentences that this class
 * matches are part of those formats, so they do not change when a message is reworded.
 */
public final class EarlierFormats {
  /** The format versions that a release has written. */
  static final List<Integer> RELEASED = List.of(1, 5, 9, 14, 17, RunJson.VERSION);

  private static final Map<String, Part> PARTS =
      Map.of(
          "ever ok", Part.ANYTIME,
          "ok before", Part.BEFORE,
          "ok during", Part.DURING,
          "ok after", Part.AFTER,
          "ok in the end", Part.END);

  private static final Pattern NO_SUCCESS =
      Pattern.compile("(?:Nothing|No (.+?)) was (" + String.join("|", PARTS.keySet()) + ")");

  /** The notes that formats 1 and 5 derived from the cluster, and stored only in the verdict. */
  private static final Pattern NOTES_OF_CLUSTER =
      Pattern.compile(
          "^Silenced connections were |^The link .* had no faults|^These declared links |"
              + "^The fault .* was left out: ");

  private EarlierFormats() {}

  /**
   * Returns the content of a JSON file of a run in the current format.
   *
   * @throws IllegalArgumentException if no release up to this one wrote its format
   */
  static Map<?, ?> upgrade(Map<String, @Nullable Object> file) {
    var fields = PlainFields.strict(file);
    int version = fields.maybe("version", PlainFields::count).orElse(1);
    if (!RELEASED.contains(version)) {
      throw new IllegalArgumentException(
          "its version is %d, but this release of Ordeal reads only the format versions %s%s"
              .formatted(
                  version, RELEASED, version > RunJson.VERSION ? ": use a newer Ordeal" : ""));
    }
    if (version == RunJson.VERSION || !fields.has("outcome")) {
      return file;
    }
    var conclusion = copy(fields);
    conclusion.putIfAbsent(
        "broken_checker", fields.text("message").startsWith("the checker broke on the history"));
    fields.maybeObject("verdict").ifPresent(old -> conclusion.put("verdict", verdict(old)));
    return conclusion;
  }

  /**
   * Returns the facts of a run without {@code facts.json}. Its links have no measurements, so their
   * obligations are open.
   */
  public static RecordedFacts facts(Optional<Conclusion> conclusion) {
    Evidence stored =
        conclusion.flatMap(Conclusion::verdict).map(Verdict::evidence).orElse(Evidence.none());
    var links =
        stored.obligations().stream()
            .filter(obligation -> obligation.kind() == Obligation.Kind.LINK)
            .map(link -> Obligation.open(Obligation.Kind.LINK, link.subject()))
            .toList();
    var notes = stored.notes().stream().filter(NOTES_OF_CLUSTER.asPredicate()).toList();
    return new RecordedFacts(links, List.of(), notes, Map.of(), Optional.empty());
  }

  /** Returns whether a finding is the one that format 9 calls an interruption, but is none. */
  public static boolean isEndAtCheck(Gap gap) {
    return gap.text().equals("The trial ended at a check between two faults.");
  }

  private static Map<?, ?> verdict(PlainFields old) {
    var verdict = copy(old);
    var evidence = copy(old.object("evidence"));
    evidence.put("gap_causes", causes(old.object("evidence")));
    verdict.put("evidence", evidence);
    verdict.put("parts", old.entries("parts", (parts, name) -> verdict(parts.object(name))));
    return verdict;
  }

  private static List<?> causes(PlainFields evidence) {
    if (!evidence.has("gap_causes")) {
      return evidence.texts("gaps").stream()
          .flatMap(text -> classify(text).stream())
          .map(ConclusionJson::plain)
          .toList();
    }
    return evidence.objects("gap_causes", EarlierFormats::gap);
  }

  private static Map<?, ?> gap(PlainFields old) {
    var gap = copy(old);
    gap.putIfAbsent("subject", old.text("function"));
    gap.replace("cause", "other", Cause.CHECKER_REQUIREMENT.code());
    return gap;
  }

  /** Returns the finding of a sentence of format 1, which stored no causes. */
  private static Optional<Gap> classify(String text) {
    var found = NO_SUCCESS.matcher(text);
    if (found.lookingAt()) {
      Cause cause = text.endsWith(": nobody tried.") ? Cause.NOT_INVOKED : Cause.NO_SUCCESS;
      String function = found.group(1) == null ? "" : found.group(1);
      return Optional.of(
          new Gap(cause, function, PARTS.getOrDefault(found.group(2), Part.ANYTIME), text));
    }
    if (text.startsWith("Nothing succeeded after ")
        || text.startsWith("Nobody asked for anything after ")) {
      return Optional.of(new Gap(Cause.NOTHING_AFTER_FAULT, text));
    }
    if (text.startsWith("The end is missing: ")) {
      return Optional.of(new Gap(Cause.INTERRUPTED, text));
    }
    return text.contains(": nobody to ")
        ? Optional.of(new Gap(Cause.NO_TARGET, text))
        : Optional.empty();
  }

  private static Map<Object, @Nullable Object> copy(PlainFields fields) {
    return new LinkedHashMap<>(fields.map());
  }
}
