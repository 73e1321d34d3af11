package dev.ordeal.runner.applications;

import java.util.SplittableRandom;

/**
 * The properties of a generated application, and of its trial.
 *
 * @param limit the size of a page, or the silent limit of the list
 * @param hasStub whether each order is also charged at a stub that outlives the stack
 * @param isTimed whether one timed kill replaces the list of experiments
 */
record Blueprint(
    long seed,
    Damage damage,
    Ids ids,
    IdForm form,
    SeedData seedData,
    Background background,
    Listing listing,
    int limit,
    boolean hasStub,
    boolean hasDeletes,
    boolean isTimed) {
  /** What a restart does to the data. */
  enum Damage {
    NONE,
    LOST,
    DUPLICATED,
    /** A duplicate whose id has a suffix. */
    RETRIED,
    CORRUPTED,
    GARBAGE,
    /** Garbage whose id and title are null. */
    EMPTY_ROWS,
    RESURRECTED,
    VANISHED_SEED,
    /** All later orders stay pending. */
    STUCK,
    /** All later orders are acknowledged, but never stored. */
    STALLED
  }

  /** Who chooses the id of an order. */
  enum Ids {
    CHOSEN,
    MATCHED,
    /** Generated, and the trial has no {@code matchedBy}. */
    COUNTED
  }

  /** The ids that the application generates. */
  enum IdForm {
    SEQUENCE,
    UUID,
    PREFIXED,
    LETTERS
  }

  /** When the application writes its seed data. */
  enum SeedData {
    NONE,
    INITIAL,
    /** Once, some seconds after a start. */
    LATE,
    EACH_START
  }

  /** What a periodic job writes. */
  enum Background {
    NONE,
    FIXED_TEXT,
    GENERATED_IDS
  }

  /** How the list of orders ends. */
  enum Listing {
    WHOLE,
    DECLARED_PAGES,
    OLDEST_FIRST,
    NEWEST_FIRST
  }

  /** Returns the application of a seed. Consecutive seeds go through all kinds of damage. */
  static Blueprint of(long seed) {
    var random = new SplittableRandom(seed);
    Damage[] damages = Damage.values();
    Damage damage = seed % 3 == 0 ? Damage.NONE : damages[1 + (int) (seed % (damages.length - 1))];
    SeedData seedData = pick(random, SeedData.values());
    return new Blueprint(
        seed,
        damage,
        pick(random, Ids.values()),
        pick(random, IdForm.values()),
        damage == Damage.VANISHED_SEED && seedData != SeedData.LATE ? SeedData.INITIAL : seedData,
        random.nextBoolean() ? Background.NONE : pick(random, Background.values()),
        random.nextBoolean() ? Listing.WHOLE : pick(random, Listing.values()),
        random.nextInt(17, 130),
        random.nextInt(3) == 0,
        damage == Damage.RESURRECTED || random.nextInt(3) == 0,
        random.nextInt(4) == 0);
  }

  private static <T> T pick(SplittableRandom random, T[] all) {
    return all[random.nextInt(all.length)];
  }
}
