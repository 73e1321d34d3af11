package dev.ordeal.nemesis.internal.experiments.planner;

import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.names.NamePattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds a {@link Selection}, beginning with the whole list. */
final class Wishes {
  private final List<Exclusion> exclusions = new ArrayList<>();
  private final List<Acceptance> acceptances = new ArrayList<>();
  private Optional<NamePattern> only = Optional.empty();
  private Optional<Shard> shard = Optional.empty();
  private Optional<Selection.Cap> cap = Optional.empty();
  private boolean isQuick;
  private boolean failsFast;

  Wishes only(String name) {
    only = Optional.of(new NamePattern(name));
    return this;
  }

  Wishes quick(boolean isOnlyQuick) {
    isQuick = isOnlyQuick;
    return this;
  }

  Wishes failFast() {
    failsFast = true;
    return this;
  }

  Wishes shard(int index, int count) {
    shard = Optional.of(new Shard(index, count));
    return this;
  }

  Wishes cap(int seconds) {
    cap = Optional.of(new Selection.Cap(Duration.ofSeconds(seconds), Selection.Limit.USUAL));
    return this;
  }

  Wishes accept(String pattern) {
    acceptances.add(new Acceptance(new NamePattern(pattern), Symptom.parse("hung-call"), "known"));
    return this;
  }

  Wishes exclude(String pattern) {
    exclusions.add(new Exclusion(new NamePattern(pattern), "slow"));
    return this;
  }

  Selection selection() {
    return new Selection(only, isQuick, shard, exclusions, acceptances, cap, failsFast, true);
  }

  SelectedList of(List<Experiment> catalogue) {
    return new SelectedList(catalogue, List.of(), selection());
  }
}
