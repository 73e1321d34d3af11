package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.judge.Blame;
import dev.ordeal.checkers.internal.rules.LogRule;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.environment.ShellSyntax;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.Episode;
import dev.ordeal.results.report.internal.diagnosis.Onset;
import dev.ordeal.results.run.RunInfo.ServiceInfo;
import java.util.List;
import java.util.Optional;

/**
 * The fault that most likely caused an anomaly. It is the <em>culprit</em> only if no other fault
 * preceded the violation.
 *
 * @param text names the fault, and the next most likely one
 * @param plan the text of a plan that injects only this fault, if it is known
 * @param faults the injections, of which a crash during the first start has none
 */
public record Suspect(
    String text, boolean isCulprit, Optional<String> plan, List<AppliedFault> faults) {

  /** Returns the suspect, unless the run had no fault or many that overlap. */
  public static Optional<Suspect> of(FaultTimeline timeline, Anomaly anomaly) {
    var inFirstStart =
        anomaly.witness().stream().flatMap(op -> FirstStartReport.of(op).stream()).findFirst();
    if (inFirstStart.isPresent()) {
      return inFirstStart.flatMap(Suspect::of);
    }
    // After a failed first start, the load runs on another cluster.
    var firstStart =
        FirstStartReport.in(timeline.history())
            .filter(report -> report.failures().isEmpty() && !report.crashes().isEmpty());
    long until =
        LogRule.timeOf(anomaly)
            .orElse(anomaly.witness().stream().mapToLong(Op::time).max().orElse(Long.MAX_VALUE));
    var episodes = Episode.in(timeline).stream().filter(one -> one.began() <= until).toList();
    if (episodes.isEmpty()) {
      // The default plan always crashes the first start, also if the bug needs no fault.
      return firstStart.flatMap(
          report -> of(report).map(one -> report.isRequired() ? one : one.unlikely()));
    }
    var found = new Onset(timeline.history(), anomaly, episodes).find();
    Episode episode = episodes.get(found.index());
    var text = new EpisodeText(timeline);
    List<Episode> later =
        found.isOpen() ? episodes.subList(found.index() + 1, episodes.size()) : List.of();
    boolean isAlone =
        firstStart.isEmpty()
            && timeline.faults().stream()
                .filter(fault -> fault.began().time() <= until)
                .allMatch(fault -> text.belongsTo(fault, episode));
    return text.line(episode, later)
        .map(line -> new Suspect(line, isAlone, text.plan(episode), episode.faults()));
  }

  /**
   * Returns the experiment that the judge blames, with its faults in the timeline of its session.
   */
  public static Suspect of(Blame blame, FaultTimeline timeline) {
    int from = blame.attempt().position();
    int to =
        blame.session().attempts().stream()
            .mapToInt(ExperimentLog.Attempt::position)
            .filter(at -> at > from)
            .min()
            .orElse(Integer.MAX_VALUE);
    var faults =
        timeline.faults().stream()
            .filter(one -> one.began().position() >= from && one.began().position() < to)
            .toList();
    boolean isCertain = blame.detail().isEmpty();
    return new Suspect(
        ValueText.escape(
            blame.experiment() + (isCertain ? "" : ": " + blame.detail()), Integer.MAX_VALUE),
        isCertain,
        Optional.empty(),
        blame.experiment().equals(ExperimentLog.SEQUENCE) ? List.of() : faults);
  }

  private static Optional<Suspect> of(FirstStartReport report) {
    return report
        .last()
        .map(crash ->
            new Suspect(
                ValueText.escape(
                    "crash %s, on %s after change %d of its first start"
                        .formatted(crash.point(), crash.node(), crash.change()),
                    EpisodeText.WIDTH),
                report.crashes().size() == 1,
                Optional.of(
                    "%s %s after change %d"
                        .formatted(FirstStartReport.FAULT, crash.node(), crash.change())),
                List.of()));
  }

  private Suspect unlikely() {
    return new Suspect("no fault; less likely: " + text, false, Optional.of("no faults"), faults);
  }

  /** Returns how to accept the loss, if a dependency's crash has lost an earlier write. */
  public String hint(Anomaly anomaly, List<ServiceInfo> services) {
    long written =
        anomaly.witness().stream()
            .filter(op -> op.type() == Op.Type.OK)
            .mapToLong(Op::time)
            .min()
            .orElse(Long.MAX_VALUE);
    var crashed =
        faults.stream()
            .filter(fault -> fault.isCrash() && anomaly.isDataLoss())
            .filter(fault -> written < fault.began().time())
            .flatMap(fault -> fault.targets().nodes().stream())
            .toList();
    return services.stream()
        .filter(one -> one.nodes().stream().anyMatch(crashed::contains))
        .map(ServiceInfo::name)
        .filter(name -> services.stream().anyMatch(one -> one.dependencies().contains(name)))
        .findFirst()
        .map(name ->
            ("if %s may lose recent writes in production, declare mayLoseWrites(...); if it"
                    + " keeps nothing on disk, exemptFromFaults()")
                .formatted(ValueText.escape(name, EpisodeText.WIDTH)))
        .orElse("");
  }

  public String label() {
    return isCulprit ? "culprit" : "suspect";
  }

  /** Returns the option that injects only this fault, unless that is what the run did. */
  public Optional<String> confirmation() {
    return plan.filter(any -> !isCulprit)
        .map(text -> ShellSyntax.local().property(Setting.PLAN.property(), text));
  }
}
