package dev.ordeal.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A weighted random choice among several faults. A {@link Cycle} makes the choice anew for each
 * injection.
 */
public record Mix(List<Part> parts) implements Choice {

  /**
   * One fault of a mix, with its weight.
   *
   * @param weight how likely the fault is to be chosen, relative to the other weights
   */
  public record Part(int weight, Fault fault) {

    /**
     * Validates the weight.
     *
     * @throws IllegalArgumentException if {@code weight} is not positive
     */
    public Part {
      if (weight < 1) {
        throw new IllegalArgumentException(
            "the weight of " + fault.words() + " must be positive, but was " + weight);
      }
    }
  }

  /**
   * Copies the parts.
   *
   * @throws IllegalArgumentException if {@code parts} is empty
   */
  public Mix {
    parts = List.copyOf(parts);
    if (parts.isEmpty()) {
      throw new IllegalArgumentException("a mix must contain at least one fault");
    }
  }

  /**
   * Returns a mix of one fault. Add more with {@link #or}.
   *
   * @throws IllegalArgumentException if {@code weight} is not positive
   */
  public static Mix of(int weight, Fault fault) {
    return new Mix(List.of(new Part(weight, fault)));
  }

  /**
   * Returns a copy of this mix with an additional fault.
   *
   * @throws IllegalArgumentException if {@code weight} is not positive
   */
  public Mix or(int weight, Fault fault) {
    var more = new ArrayList<>(parts);
    more.add(new Part(weight, fault));
    return new Mix(more);
  }

  /** Returns a plan that injects one fault of this mix per period; see {@link Fault#every}. */
  public Cycle every(java.time.Duration period) {
    return Plan.of(this).every(period);
  }

  @Override
  public String words() {
    return parts.stream()
        .map(part -> part.weight + " x " + part.fault.words())
        .collect(Collectors.joining(" or "));
  }

  @Override
  public List<Fault> faults() {
    return parts.stream().map(Part::fault).toList();
  }

  @Override
  public Fault pick(long turn, RandomGenerator random, List<String> nodes) {
    long drawn = random.nextLong(parts.stream().mapToLong(Part::weight).sum());
    for (Part part : parts) {
      drawn -= part.weight;
      if (drawn < 0) {
        return part.fault;
      }
    }
    throw new IllegalStateException(
        "cannot pick a fault: the random number exceeds the total weight of the mix " + words());
  }
}
