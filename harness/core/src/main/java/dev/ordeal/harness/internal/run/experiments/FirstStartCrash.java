package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import java.time.Duration;
import java.util.Optional;

/**
 * The experiment that kills a node during its first start, and so needs a fresh stack. One start
 * can meet several, because a restart continues it.
 *
 * @param change the durable change after which it does, counted from 1
 */
record FirstStartCrash(String service, int change) implements Experiment {
  @Override
  public String name() {
    return service + ": " + form() + " after change " + change;
  }

  @Override
  public String target() {
    return FirstStartReport.SUBJECT;
  }

  @Override
  public String kind() {
    return FirstStartReport.FAULT;
  }

  @Override
  public String form() {
    return "kill during the first start";
  }

  @Override
  public boolean isDiscovered() {
    return true;
  }

  @Override
  public Optional<String> sharedFault() {
    return Optional.of(kind());
  }

  @Override
  public Duration length() {
    return Duration.ZERO;
  }

  @Override
  public Repair repair() {
    return Repair.RESTART;
  }
}
