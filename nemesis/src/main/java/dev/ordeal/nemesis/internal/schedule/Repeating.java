package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.catalogue.DependencyStages;
import dev.ordeal.nemesis.internal.catalogue.DependencyStages.Stage;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a {@link Sequencer} repeats after a round. The time of repeats does not shorten later
 * rounds.
 */
interface Repeating {
  Repeating NEVER = (done, now) -> Optional.empty();

  /** Returns the next repeat of the latest round, or empty if that round is finished. */
  Optional<Round> next(Sequencer.Progress done, long now);

  /**
   * Repeats the link faults that met no traffic, as happens on a link that is used rarely, or on a
   * busy machine. One confirmed fault of each kind on each link is enough, if no restart follows
   * it. A repeat has one fault for each link that lacks any.
   *
   * @param required the faults that must take effect
   * @param budget the nanoseconds after the round in which a repeat may begin
   */
  static Repeating unconfirmedLinks(List<Fault> required, double budget, Round.Factory rounds) {
    return (done, now) -> {
      var links = missing(required, sinceLastRestart(done.confirmed()));
      var faults = links.stream().map(kinds -> kinds.get(done.repeats() % kinds.size())).toList();
      return faults.isEmpty() || now - done.ended() >= budget
          ? Optional.empty()
          : Optional.of(rounds.of(Stage.repeating(faults).round(1), done.repeats()));
    };
  }

  /** Returns the plan text of the faults whose damage no restart can have undone. */
  private static Set<String> sinceLastRestart(List<InjectionId> confirmed) {
    var faults = new HashSet<String>();
    for (InjectionId id : confirmed) {
      if (FaultTraits.has(id.kind(), FaultTrait.ENDS_PROCESS)) {
        faults.clear();
      }
      faults.add(id.text());
    }
    return faults;
  }

  /** Returns, for each link, one fault of each kind that has not been confirmed there. */
  private static Collection<List<Fault>> missing(List<Fault> required, Set<String> confirmed) {
    var met = new HashSet<List<String>>();
    for (Fault one : required) {
      if (confirmed.contains(one.words())
          || confirmed.contains(DependencyStages.certain(one).words())) {
        met.add(List.of(one.inject(), link(one)));
      }
    }
    var missing = new LinkedHashMap<String, List<Fault>>();
    for (Fault one : required) {
      if (!link(one).isEmpty() && met.add(List.of(one.inject(), link(one)))) {
        missing.computeIfAbsent(link(one), any -> new ArrayList<>()).add(one);
      }
    }
    return missing.values();
  }

  private static String link(Fault fault) {
    return fault.aim().getOrDefault(Parameters.SHAPE, "");
  }
}
