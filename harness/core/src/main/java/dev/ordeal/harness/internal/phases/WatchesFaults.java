package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;

/** A generator of client operations that also receives the events of the nemesis. */
public record WatchesFaults(Generator generator) implements Generator {
  /** Returns a wrapper of a generator, which receives those events if the original does. */
  public static Generator like(Generator original, Generator wrapper) {
    return original instanceof WatchesFaults ? new WatchesFaults(wrapper) : wrapper;
  }

  @Override
  public Next next(Context context) {
    return generator.next(context);
  }

  @Override
  public Generator update(Context context, Op event) {
    return generator.update(context, event);
  }

  @Override
  public Generator onClients() {
    return new OnClients(generator);
  }

  private record OnClients(Generator generator) implements Generator {
    @Override
    public Next next(Context context) {
      return generator.next(ofClients(context)).withRest(OnClients::new);
    }

    @Override
    public Generator update(Context context, Op event) {
      return new OnClients(generator.update(ofClients(context), event));
    }

    private static Context ofClients(Context context) {
      return Contexts.with(
          context, context.time(), context.processes().clients(), context.free().clients());
    }
  }
}
