package dev.ordeal.checkers.linearizable.internal.algorithm;

/** The result of running a linearizability algorithm on a set of operations. */
public sealed interface Decision {

  /** Returns the number of steps spent, as the algorithm counts them. */
  long steps();

  /** Returns a copy of this decision with the given number of steps added. */
  default Decision withMoreSteps(long more) {
    if (this instanceof Ordered ordered) {
      return new Ordered(ordered.order(), steps() + more);
    }
    return this instanceof Refuted found
        ? new Refuted(
            found.name(),
            found.because(),
            found.operations(),
            found.isLaw(),
            found.blamed(),
            found.prefix(),
            steps() + more)
        : new Undecided(((Undecided) this).reason(), steps() + more);
  }

  /**
   * The operations are linearizable.
   *
   * @param order the linearization: all completed operations, and the indeterminate ones that took
   *     effect
   */
  record Ordered(int[] order, long steps) implements Decision {}

  /**
   * The operations are not linearizable.
   *
   * @param name the anomaly's name, in kebab case
   * @param because one sentence without a full stop
   * @param operations a small set of operations that is not linearizable on its own, in ascending
   *     order
   * @param isLaw whether an invariant is violated regardless of all other operations, so that no
   *     better explanation exists
   * @param blamed the operation that {@code because} calls impossible, or -1 if that is not
   *     recorded
   * @param prefix the part of the history that is known to be linearizable
   */
  record Refuted(
      String name,
      String because,
      int[] operations,
      boolean isLaw,
      int blamed,
      Prefix prefix,
      long steps)
      implements Decision {
    /** Creates a refutation that records neither a blamed operation nor a linearizable prefix. */
    public Refuted(String name, String because, int[] operations, boolean isLaw, long steps) {
      this(name, because, operations, isLaw, -1, Prefix.EMPTY, steps);
    }

    /** Creates a refutation for which other operations may give a better explanation. */
    public Refuted(String name, String because, int[] operations, long steps) {
      this(name, because, operations, false, steps);
    }

    /** Returns a copy of this refutation in which the order of the prefix is only a hint. */
    public Refuted withUnprovenPrefix() {
      var hint = new Prefix(0, prefix.order());
      return new Refuted(name, because, operations, isLaw, blamed, hint, steps);
    }

    /** Returns a copy of this refutation with another witness. */
    public Refuted with(int[] witness) {
      return new Refuted(name, because, witness, isLaw, blamed, prefix, steps);
    }
  }

  /**
   * The beginning of a history, in which there is no violation.
   *
   * @param events the number of events that are linearizable
   * @param order a linearization of these events, or of all but the last few
   */
  record Prefix(int events, int[] order) {
    public static final Prefix EMPTY = new Prefix(0, new int[0]);
  }

  /**
   * The algorithm could not decide, or does not apply to this history.
   *
   * @param reason a sentence without a full stop
   */
  record Undecided(String reason, long steps) implements Decision {}
}
