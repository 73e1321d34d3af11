package dev.ordeal.harness.generator;

import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Factory methods that create generators and combine several generators into one. */
public final class Generators {

  private Generators() {}

  /** Returns a generator that emits no operations. */
  public static Generator nothing() {
    return Nothing.INSTANCE;
  }

  /** Returns a generator that invokes {@code f} once, without input, on any free process. */
  public static Generator invoke(String f) {
    return once(Op.invoke(f));
  }

  /** Returns a generator that invokes {@code f} once, with the given input, on any free process. */
  public static Generator invoke(String f, @Nullable Object value) {
    return once(Op.invoke(f, value));
  }

  /**
   * Returns a generator that invokes the given operation once, on any free process.
   *
   * @throws IllegalArgumentException if the operation is not an invocation
   */
  public static Generator once(Op op) {
    return new Once(op);
  }

  /**
   * Returns an infinite generator that builds its operations from the numbers 0, 1, 2 and so on.
   */
  public static Generator forEach(LongFunction<Op> op) {
    return new Endless((random, context, count) -> op.apply(count), 0);
  }

  /**
   * Returns an infinite generator that builds its operations from random numbers, which are derived
   * from the seed of the trial.
   */
  public static Generator fromSeed(Function<RandomGenerator, Op> op) {
    return new Endless((random, context, count) -> op.apply(random), 0);
  }

  /**
   * Returns an infinite generator that builds its operations from the context and from random
   * numbers, which are derived from the seed of the trial.
   */
  public static Generator fromSeed(BiFunction<RandomGenerator, Context, Op> op) {
    return new Endless((random, context, count) -> op.apply(random, context), 0);
  }

  /**
   * Returns a generator that runs the given generators in order. It starts each one without waiting
   * for the operations in flight of the previous one. To wait for them, use {@link #phases}.
   */
  public static Generator sequence(Generator... parts) {
    return parts.length == 1 ? parts[0] : new Sequence(List.of(parts), 0);
  }

  /**
   * Returns a generator that runs the phases in order. Each phase starts only after all earlier
   * operations have completed.
   */
  public static Generator phases(Generator... phases) {
    return sequence(Stream.of(phases).map(Generator::synchronize).toArray(Generator[]::new));
  }

  /**
   * Returns a generator that runs the given generators in order, and repeats that sequence
   * indefinitely.
   */
  public static Generator cycle(Generator... parts) {
    return sequence(parts).repeat();
  }

  /** Returns a generator that emits nothing, and ends after the given time. */
  public static Generator sleep(Duration time) {
    return Sleep.of(time);
  }

  /**
   * Returns a generator that emits no operations and waits for a pause in fault injection. It ends
   * when the nemesis has been idle for the given time, or after twice that time at the latest. Use
   * it to make a process hold something, such as a lock, until a fault is over.
   */
  public static Generator calm(Duration time) {
    return QuietPeriod.of(time);
  }

  /**
   * Returns a generator that runs the given generators concurrently. Of their next operations, it
   * always emits the one with the earliest scheduled time.
   */
  public static Generator any(Generator... parts) {
    return Any.of(List.of(parts));
  }

  /**
   * Returns a generator that takes each operation from one of the given generators, chosen
   * uniformly at random, until all of them are exhausted.
   */
  public static Generator mix(Generator... parts) {
    return mix(Stream.of(parts).map(part -> weighted(1, part)).toArray(Weighted[]::new));
  }

  /**
   * Returns a generator that takes each operation from one of the given generators, chosen at
   * random in proportion to its weight, until all of them are exhausted.
   */
  public static Generator mix(Weighted... parts) {
    return Mix.of(List.of(parts));
  }

  /**
   * Pairs a generator with a weight, for use in {@link #mix(Weighted...)}.
   *
   * @throws IllegalArgumentException if the weight is not positive
   */
  public static Weighted weighted(int weight, Generator generator) {
    return new Weighted(weight, generator);
  }

  /**
   * A generator with its weight in a {@linkplain #mix(Weighted...) mix}.
   *
   * @param weight how often the generator is chosen, relative to the other weights; must be
   *     positive
   */
  public record Weighted(int weight, Generator generator) {
    /**
     * Pairs a generator with its weight.
     *
     * @throws IllegalArgumentException if the weight is not positive
     */
    public Weighted {
      if (weight <= 0) {
        throw new IllegalArgumentException("weight must be positive, but was " + weight);
      }
    }
  }

  /** Returns a generator that runs the given one on client processes only. */
  public static Generator clients(Generator generator) {
    return generator.onClients();
  }

  /** Returns a generator that runs the given one on the nemesis process only. */
  public static Generator nemesis(Generator generator) {
    return generator.onNemesis();
  }

  /**
   * Returns a generator that runs a separate copy of the given one on each process. A copy sees
   * only the events of its own process. When a process is replaced after an indeterminate
   * operation, its successor starts with a new copy. The generator ends when all copies are
   * exhausted and all processes are free.
   */
  public static Generator eachProcess(Generator generator) {
    return new EachProcess(generator);
  }

  /**
   * Reserves the first {@code clients} client processes for the given generator. Finish with {@link
   * Reserved#rest}. The run fails if more processes are reserved than the trial has.
   */
  public static Reserved reserve(int clients, Generator generator) {
    return new Reserved(List.of(), 0).reserve(clients, generator);
  }

  /** A builder that assigns client processes to generators; see {@link Generators#reserve}. */
  public static final class Reserved {
    private final List<Generator> parts;
    private final int taken;

    private Reserved(List<Generator> parts, int taken) {
      this.parts = parts;
      this.taken = taken;
    }

    /** Reserves the next {@code clients} client processes for the given generator. */
    public Reserved reserve(int clients, Generator generator) {
      return with(taken + clients, generator);
    }

    /**
     * Assigns all remaining client processes to the given generator. Returns one generator that
     * runs this generator and the reserved ones concurrently, each on its own processes.
     */
    public Generator rest(Generator generator) {
      return Any.of(with(Integer.MAX_VALUE, generator).parts);
    }

    private Reserved with(int to, Generator generator) {
      var longer = new ArrayList<>(parts);
      longer.add(new Restricted(new Part.Slots(taken, to), generator));
      return new Reserved(List.copyOf(longer), to);
    }
  }
}
