package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generator.Exhausted;
import dev.ordeal.harness.generator.Generator.Next;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Chains generators, each of which is chosen only when its predecessor has ended. */
public final class Sequels {
  private final Consumer<Op> listener;

  /** Creates chains that pass each event to a listener, before their current generator. */
  public Sequels(Consumer<Op> listener) {
    this.listener = listener;
  }

  /** Returns a generator that makes its decision once, however often it is polled. */
  public static Generator decided(Function<Context, Generator> decision) {
    var made = new ArrayList<Generator>();
    return context -> {
      if (made.isEmpty()) {
        made.add(decision.apply(context));
      }
      return made.get(0).next(context);
    };
  }

  /** Returns a generator that records one event. */
  public static Generator mark(RunEvent.Request event) {
    return OwnOps.of(Generators.once(event.op()));
  }

  /** Returns a generator whose sequel is a function of the time at which the first has ended. */
  public Generator then(Generator first, LongFunction<Generator> sequel) {
    return new Then(first, decided(context -> sequel.apply(context.time())));
  }

  /** Unlike a sequence, this leaves no wrapper around its sequel. */
  private final class Then implements Generator {
    private final Generator first;
    private final Generator sequel;

    Then(Generator first, Generator sequel) {
      this.first = first;
      this.sequel = sequel;
    }

    @Override
    public Next next(Context context) {
      Next next = first.next(context);
      return next instanceof Exhausted
          ? sequel.next(context)
          : next.withRest(rest -> new Then(rest, sequel));
    }

    @Override
    public Generator update(Context context, Op event) {
      listener.accept(event);
      return new Then(first.update(context, event), sequel);
    }
  }
}
