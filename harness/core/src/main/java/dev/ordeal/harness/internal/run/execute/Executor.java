package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.internal.capabilities.CustomLinks;
import dev.ordeal.harness.internal.diagnosis.Diagnostics;
import dev.ordeal.harness.internal.phases.CannotDecide;
import dev.ordeal.harness.internal.run.configure.NestedLists;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.start.FirstStart;
import dev.ordeal.harness.internal.run.store.NoOutput;
import dev.ordeal.harness.internal.run.store.RunOutput;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.run.internal.JudgedPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the workload and the faults on an open cluster, and collects the facts of the run. */
public final class Executor {
  private final TrialSettings settings;
  private final Cluster cluster;
  private final RunOutput output;
  private final List<String> problems;

  /** Creates an executor that adds to {@code problems} whatever fails without aborting the run. */
  public Executor(
      TrialSettings settings, Cluster cluster, RunOutput output, List<String> problems) {
    this.settings = settings;
    this.cluster = cluster;
    this.output = output;
    this.problems = problems;
  }

  /**
   * Executes the run. An error that aborts it is part of the result.
   *
   * @param omissions the parts of the plan that do not apply to the cluster
   */
  public Execution execute(
      Nemesis nemesis, List<String> omissions, FirstStart start, Diagnostics diagnostics) {
    if (!start.isUsable()) {
      return FailedFirstStart.record(start.report().orElseThrow(), output);
    }
    if (nemesis instanceof NestedLists plan) {
      plan.declare(settings.experiments().reaction());
    }
    var driver = new Driver(settings, nemesis, output, cluster, diagnostics);
    start.report().ifPresent(driver::recordFirst);
    var facts = RecordedFacts.NONE;
    Throwable failure = null;
    try (var links = new LinkAudit(settings, cluster, !(nemesis instanceof CustomLinks.Aware))) {
      var declared = new ArrayList<>(links.obligations());
      declared.addAll(settings.faults().obligations(cluster));
      facts =
          new RecordedFacts(declared, settings.waivers(), omissions, Map.of(), Optional.empty());
      var session = settings.session();
      driver.drive(event -> {
        links.record(event);
        session.ifPresent(one -> one.record(event));
      });
      facts = measured(driver.loadEnd().addedTo(facts), links, driver.history());
      if (session.isPresent()) {
        facts = session.get().addedTo(driver.withQueries(facts));
      } else if (nemesis instanceof NestedLists plan) {
        var items = plan.nestedInventory();
        facts =
            items.isEmpty() ? facts : Inventory.withNested(driver.withQueries(facts), items.get());
      }
    } catch (Throwable thrown) {
      failure = driver.explained(thrown);
    }
    problems.addAll(driver.problems());
    if (!driver.areCrashesRecorded()) {
      reportDeaths();
    }
    return ended(driver, facts, failure);
  }

  /** Runs the phases of a trial, and passes their events only to a listener. */
  public static void runUnchecked(TrialSettings settings, Cluster cluster, Consumer<Op> listener)
      throws InterruptedException {
    var output = new NoOutput(settings, List.of());
    new Driver(
            settings,
            settings.faults().nemesis(),
            output,
            cluster,
            Diagnostics.begin(cluster, Optional.empty()))
        .drive(listener);
  }

  private static Execution ended(Driver driver, RecordedFacts facts, @Nullable Throwable failure) {
    History history = driver.history();
    Optional<JudgedPart> trusted = Optional.empty();
    Optional<Throwable> error = Optional.empty();
    if (failure instanceof CannotDecide early) {
      facts = facts.interruptedBy(early.finding());
    } else if (failure instanceof MachineLost lost) {
      facts = facts.interruptedBy(lost.finding(history));
      trusted = Optional.of(lost.trusted());
    } else if (failure != null) {
      facts =
          facts.interruptedBy(new Gap(Gap.Cause.INTERRUPTED, "the trial was aborted: " + failure));
      error = Optional.of(failure);
    }
    return new Execution(
        history, facts, trusted, error, driver.areCrashesRecorded(), driver.controlRequest());
  }

  /** If the measurement fails, the obligations of the links stay open. */
  private RecordedFacts measured(RecordedFacts facts, LinkAudit links, History history) {
    try {
      return Bounded.interruptibly(
          "the check of the links", settings.stepTimeout(), () -> links.addedTo(facts, history));
    } catch (Throwable failure) {
      problems.add("could not check the links at the end of the run: " + failure);
      return facts;
    }
  }

  /** Reports the nodes that died by themselves, where the history does not have them. */
  private void reportDeaths() {
    try {
      Bounded.undisturbed(
          "the check for crashed nodes",
          settings.stepTimeout(),
          () ->
              cluster
                  .capability(Deaths.class)
                  .ifPresent(deaths -> problems.addAll(deaths.unasked())));
    } catch (Throwable failure) {
      problems.add("could not determine whether any node crashed: " + failure);
    }
  }
}
