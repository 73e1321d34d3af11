package dev.ordeal.nemesis.explore.internal;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.cluster.internal.capabilities.RunShrinker;
import dev.ordeal.nemesis.explore.Counterexample;

/** Shrinks runs for the harness, which loads this class as a service provider. */
public final class CounterexampleShrinker implements RunShrinker {
  @Override
  public void shrink(Run failed) {
    Counterexample.shrink(failed);
  }
}
