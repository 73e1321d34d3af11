package dev.ordeal.checkers.services;

import dev.ordeal.checkers.services.internal.ClientOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The updates and the successful reads of one counter. */
final class Tally {
  private static final int SHOWN = 6;

  private final LeastCount least = new LeastCount(1);
  private final LeastCount most = new LeastCount(-1);
  private final List<Update> updates = new ArrayList<>();
  private final List<ClientOperation> reads = new ArrayList<>();
  private boolean isEverTaken;

  private record Update(ClientOperation operation, long amount) {}

  void update(ClientOperation update, long amount) {
    least.add(update, amount);
    most.add(update, amount);
    updates.add(new Update(update, amount));
    isEverTaken |= amount < 0;
  }

  void read(ClientOperation read) {
    reads.add(read);
  }

  boolean isAcknowledged() {
    return updates.stream().anyMatch(update -> update.operation.isOk());
  }

  /** Returns whether the counter was ever decremented, so that a stale read can be too high. */
  boolean isEverTaken() {
    return isEverTaken;
  }

  List<ClientOperation> reads() {
    return reads;
  }

  boolean isLow(ClientOperation read) {
    return least.isMissedBy(read, count(read));
  }

  boolean isWrong(ClientOperation read) {
    return isLow(read) || most.isMissedBy(read, count(read));
  }

  /**
   * Returns how much two correct reads may differ, given the updates that either may include or
   * omit.
   */
  long leeway(ClientOperation read, ClientOperation other) {
    return updates.stream()
        .filter(update -> !update.operation.isFailed())
        .filter(update -> !update.operation.isBefore(read) || !update.operation.isBefore(other))
        .filter(update -> !read.isBefore(update.operation) || !other.isBefore(update.operation))
        .mapToLong(update -> Math.abs(update.amount))
        .sum();
  }

  /** Returns by how much a read is too high, or too low; zero or less if it is not. */
  long excess(ClientOperation read, boolean isLow) {
    return isLow ? least.of(read) - count(read) : count(read) - most.of(read);
  }

  /** Returns whether the updates between two reads cannot explain their difference. */
  boolean isJump(ClientOperation from, ClientOperation to) {
    return isGap(least, from, to) || isGap(most, from, to);
  }

  /** Returns the bound that a wrong read violates. */
  long bound(ClientOperation read) {
    return isLow(read) ? least.of(read) : most.of(read);
  }

  static long count(ClientOperation read) {
    return read.output() instanceof Long count ? count : 0;
  }

  /**
   * The interval in which the count went wrong: from a read, if there is one, to the next read that
   * shows the error.
   */
  record Gap(
      @Nullable ClientOperation before, ClientOperation after, List<ClientOperation> updates) {
    Stream<ClientOperation> shown() {
      var last = updates.subList(Math.max(0, updates.size() - SHOWN), updates.size());
      return Stream.concat(
          Stream.ofNullable(before), Stream.concat(last.stream(), Stream.of(after)));
    }
  }

  /** Returns a narrow gap, by searching backwards from a wrong read and then forwards again. */
  Gap gap(ClientOperation wrong) {
    LeastCount bound = isLow(wrong) ? least : most;
    Optional<ClientOperation> before = Optional.empty();
    for (ClientOperation read : reads) {
      before = isGap(bound, read, wrong) ? Optional.of(read) : before;
    }
    ClientOperation after = wrong;
    if (before.isPresent()) {
      ClientOperation from = before.get();
      after = reads.stream().filter(read -> isGap(bound, from, read)).findFirst().orElse(wrong);
    }
    return new Gap(before.orElse(null), after, between(before.orElse(null), after));
  }

  /** Returns two reads of which the second is too low, or too high, given the first. */
  Optional<Gap> contradiction(boolean isLow) {
    return Regressions.in(reads, isLow ? least : most)
        .map(two -> new Gap(two.first(), two.second(), between(two.first(), two.second())));
  }

  private static boolean isGap(LeastCount bound, ClientOperation from, ClientOperation to) {
    return from.isBefore(to) && bound.isMissedBetween(from, count(from), to, count(to));
  }

  /** Returns the updates that may have taken effect between two reads. */
  List<ClientOperation> between(@Nullable ClientOperation before, ClientOperation after) {
    return updates.stream()
        .map(Update::operation)
        .filter(update -> !update.isFailed() && update.begin() <= after.end())
        .filter(update -> before == null || !update.isBefore(before))
        .toList();
  }
}
