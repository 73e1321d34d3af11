package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Availability;
import dev.ordeal.checkers.Availability.Sequel;
import dev.ordeal.checkers.Availability.Spell;
import dev.ordeal.checkers.Evidence.Span;
import dev.ordeal.checkers.Gap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is to be said of faults under which nothing succeeded.
 *
 * <p>A safe system may stop, and if it answered again afterwards, its answers were put to the test:
 * that is a note. Where nothing succeeded afterwards either, no answer shows that it bore the
 * fault: that is a gap.
 */
final class Standstills {
  private static final String NOTHING_SHOWN = "Nothing succeeded after ";
  private static final String NOTHING_ASKED = "Nobody asked for anything after ";

  private final Map<String, List<Spell>> kinds = new LinkedHashMap<>();

  Standstills(Availability availability) {
    for (Spell spell : availability.spells()) {
      kinds.computeIfAbsent(spell.kind(), none -> new ArrayList<>()).add(spell);
    }
  }

  /**
   * The kinds after which nothing succeeded any more. Where earlier ones of a kind were borne, the
   * last says something only if clients asked on after its healing: else the history ends during
   * it, and might have gone on.
   */
  List<Gap> gaps() {
    var gaps = new ArrayList<Gap>();
    kinds.forEach(
        (kind, spells) -> {
          Spell first = spells.get(0);
          Spell last = spells.get(spells.size() - 1);
          if (first.sequel() == Sequel.CUT_OFF || first.sequel() == Sequel.FAILURE) {
            gaps.add(gap(kind, first, "so nothing was shown of it"));
          } else if (last.sequel() == Sequel.FAILURE) {
            gaps.add(gap("the last " + kind, last, "so the system never came back"));
          }
        });
    return gaps;
  }

  private static Gap gap(String kind, Spell spell, String so) {
    return new Gap(
        Gap.Cause.NOTHING_AFTER_FAULT,
        NOTHING_SHOWN + kind + " " + words(spell.span()) + ", " + so + error(spell) + ".");
  }

  /** The kinds after which nobody asked for anything. */
  List<Gap> silences(Set<String> momentary) {
    return kinds.entrySet().stream()
        .filter(kind -> kind.getValue().get(0).sequel() == Sequel.SILENCE)
        .filter(kind -> !momentary.contains(kind.getKey()))
        .map(
            kind ->
                NOTHING_ASKED
                    + kind.getKey()
                    + " "
                    + words(kind.getValue().get(0).span())
                    + ", so nothing was shown of it.")
        .map(text -> new Gap(Gap.Cause.NOTHING_AFTER_FAULT, text))
        .toList();
  }

  /** Those of these kinds, which met no operation, after which something succeeded. */
  List<String> unmet(Set<String> some) {
    return kinds.entrySet().stream()
        .filter(kind -> some.contains(kind.getKey()))
        .map(kind -> kind.getValue().get(0))
        .filter(spell -> spell.sequel() == Sequel.SUCCESS)
        .map(
            spell ->
                "No client operation was in flight during "
                    + spell.kind()
                    + " "
                    + words(spell.span())
                    + ".")
        .toList();
  }

  /** The kinds during which nothing succeeded, though something did later. */
  List<String> notes() {
    var notes = new ArrayList<String>();
    kinds.forEach(
        (kind, spells) -> {
          var vain = spells.stream().filter(spell -> spell.of(Set.of()).isInVain()).toList();
          if (!vain.isEmpty() && spells.get(0).sequel() == Sequel.SUCCESS) {
            notes.add(note(kind, vain, spells.size()));
          }
        });
    return notes;
  }

  private static String note(String kind, List<Spell> vain, int all) {
    Spell first = vain.get(0);
    return "No operation succeeded while "
        + kind
        + " was in force"
        + (all == 1 ? " " : ", " + vain.size() + " of " + all + " times, first ")
        + words(first.span())
        + ", of "
        + first.of(Set.of()).tried()
        + error(first)
        + ".";
  }

  private static String error(Spell spell) {
    return spell.error().isEmpty() ? "" : "; " + spell.error().replaceAll("[.\\s]+$", "");
  }

  private static String words(Span span) {
    Optional<String> to = span.to().map(Standstills::seconds);
    return "(" + seconds(span.from()) + to.map(end -> " to " + end).orElse(", never healed") + ")";
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3fs", time.toMillis() / 1e3);
  }
}
