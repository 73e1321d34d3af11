package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.Blame;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.history.History;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.results.report.PagePart;
import dev.ordeal.results.report.internal.RecoveryText;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.AnomalyKeys;
import dev.ordeal.results.report.internal.diagnosis.HeldValues;
import dev.ordeal.results.report.internal.diagnosis.HeldValues.Held;
import dev.ordeal.results.report.internal.diagnosis.LossSuspects;
import dev.ordeal.results.report.internal.diagnosis.OpValues;
import dev.ordeal.results.report.internal.text.EvidenceText;
import dev.ordeal.results.report.internal.text.FaultSummary;
import dev.ordeal.results.report.internal.text.IsolationText;
import dev.ordeal.results.report.internal.text.NodeDiagnosis;
import dev.ordeal.results.report.internal.text.StatisticsText;
import dev.ordeal.results.report.internal.text.Suspect;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes everything that the HTML report shows, as plain data. The report's scripts only draw it.
 */
public final class PageData {
  /** The maximum number of operations that are shown individually. */
  public static final int MOST_OPS = 20_000;

  private static final int MOST_MOMENTS = 12;
  private static final int WORDS = 2_000;

  private final RunInfo info;
  private final History history;
  private final Optional<Conclusion> conclusion;
  private final List<Anomaly> anomalies;
  private final FaultSummary summary;
  private final List<AppliedFault> faults;
  private PagePart part = PagePart.BEST;
  private boolean hasTest = true;
  private Function<Anomaly, Optional<Suspect>> suspects;

  public PageData(RunInfo info, History history, Optional<Conclusion> conclusion) {
    this.info = info;
    this.history = history;
    this.conclusion = conclusion;
    this.anomalies = verdict().map(Verdict::anomalies).orElse(List.of());
    this.summary = new FaultSummary(info, history);
    this.faults = summary.timeline().faults();
    var known = new IdentityHashMap<Anomaly, Optional<Suspect>>();
    this.suspects = anomaly -> known.computeIfAbsent(anomaly, summary::suspect);
  }

  /** Selects the time range whose operations are shown, and returns this object. */
  public PageData of(PagePart requested) {
    part = requested;
    return this;
  }

  /** Replaces the suspects with the experiments that the judge blames, and returns this object. */
  PageData blaming(List<Blame> blames) {
    suspects =
        anomaly ->
            blames.stream()
                .filter(one -> Symptom.of(one.anomalies().get(0)).equals(Symptom.of(anomaly)))
                .findFirst()
                .map(one -> Suspect.of(one, summary.timeline()));
    return this;
  }

  /**
   * Sets whether the history is shrunk to a JUnit test, which takes many checks. Returns this
   * object.
   */
  PageData withTest(boolean isWanted) {
    hasTest = isWanted;
    return this;
  }

  private List<AppliedFault> blamed() {
    return anomalies.stream()
        .limit(PageAnomalies.MOST)
        .flatMap(one -> suspects.apply(one).stream())
        .flatMap(one -> one.faults().stream())
        .toList();
  }

  private Optional<Verdict> verdict() {
    return conclusion.flatMap(Conclusion::verdict);
  }

  /**
   * Returns all data of the report.
   *
   * @param text the verdict text
   * @param dir the run directory, which contains the node logs
   */
  public Map<String, @Nullable Object> plain(String text, Path dir) {
    long end = history.size() == 0 ? 0 : history.time(history.size() - 1);
    int lanes = PageLanes.of(info, history);
    var values = new OpValues(history);
    var detail = new PageDetail(history, MOST_OPS, lanes);
    List<Integer> shown =
        part.to() <= part.from() ? detail.shown(anomalies, faults) : detail.within(part);
    long operations = detail.operations();
    var data = new LinkedHashMap<String, @Nullable Object>();
    data.put("trial", ValueText.escape(info.trial(), WORDS));
    data.put("outcome", conclusion.map(one -> one.outcome().word()).orElse("unfinished"));
    data.put("reason", ValueText.message(reason(), WORDS));
    data.put("promise", Guarantees.of(info.checker()));
    data.put("about", about());
    data.put("facts", facts());
    data.put("obligations", obligations());
    data.put(
        "clues",
        conclusion.map(one -> NodeDiagnosis.of(info, history, one, dir).plain()).orElse(List.of()));
    data.put("text", text);
    data.put("end", PageOps.micros(end));
    data.put("nodes", info.cluster().nodes());
    data.put("clientsAt", info.cluster().clientsAt());
    data.put("lanes", lanes);
    data.put("operations", operations);
    var cycles = verdict().map(Cycle::in).orElse(List.of());
    data.put("anomalies", PageAnomalies.of(anomalies, cycles, summary.timeline(), suspects));
    data.put("faults", PageFaults.of(faults, blamed(), info.cluster().nodes(), summary::name));
    data.put("services", PageServices.of(info.cluster(), faults));
    data.put("points", PagePoints.of(summary.timeline(), anomalies).orElse(null));
    data.put("ops", PageOps.of(history, values, shown, held(values, shown, operations)));
    data.put("density", shown.size() < operations ? detail.density(end) : null);
    data.put("plots", PagePlots.of(history, end));
    data.put("recovery", PageRecovery.of(verdict().flatMap(Recovery::in), summary::name));
    var roles = new PageRoles(info.cluster().nodes());
    roles.readResults(history);
    data.put("logs", PageLogs.of(dir, info.cluster().nodes(), info.began(), moments(end), roles));
    roles.readPolls(dir);
    data.put("roles", roles.plain());
    data.put("losses", PageLosses.of(info.checker(), history, anomalies, end).orElse(null));
    data.put("diagram", PageDiagram.of(dir, anomalies));
    data.put("test", hasTest ? test() : null);
    return data;
  }

  /** If only part of a run is shown, states are reconstructed only for the keys of anomalies. */
  private Map<Integer, Held> held(OpValues values, List<Integer> shown, long operations) {
    List<Integer> computed =
        shown.size() < operations
            ? new AnomalyKeys(history, values, anomalies).invocations(MOST_OPS)
            : shown;
    return HeldValues.of(history, values, computed, verdict(), info.checker());
  }

  private @Nullable Object test() {
    return anomalies.stream()
        .findFirst()
        .flatMap(first -> FailingTest.of(info.checker(), history, first))
        .orElse(null);
  }

  /** Returns the times whose logs matter, or the middle of the run if there is no violation. */
  private List<Long> moments(long end) {
    var moments = new LinkedHashSet<Long>();
    for (Anomaly anomaly : anomalies.stream().limit(MOST_MOMENTS).toList()) {
      Origin.of(history, anomaly).ifPresent(origin -> moments.add(origin.end()));
      moments.add(anomaly.breaks().time());
      LossSuspects.of(history, anomaly, faults)
          .faults()
          .forEach(fault -> moments.add(fault.began().time()));
    }
    return moments.isEmpty() ? List.of(end / 2) : moments.stream().limit(MOST_MOMENTS).toList();
  }

  /** Returns the obligations, the unmet ones first, as rows of name, status, codes and detail. */
  List<List<String>> obligations() {
    return verdict().map(Verdict::evidence).orElse(Evidence.none()).obligations().stream()
        .sorted(Comparator.comparing(Obligation::status))
        .map(one ->
            List.of(
                ValueText.escape(one.name(), WORDS),
                one.status() == Obligation.Status.NOT_APPLICABLE
                    ? "not tested"
                    : one.status().name().toLowerCase(Locale.ROOT),
                ValueText.escape(String.join(", ", one.codes()), WORDS),
                ValueText.message(one.detail(), WORDS)))
        .toList();
  }

  private String reason() {
    if (!anomalies.isEmpty()) {
      return anomalies.get(0).because();
    }
    String reason = verdict().map(Verdict::reason).orElse("");
    String message =
        conclusion.map(Conclusion::message).orElse("the run was killed or is still running");
    String gap = verdict().flatMap(one -> one.evidence().gaps().stream().findFirst()).orElse("");
    return !gap.isEmpty() ? gap : !reason.isEmpty() ? reason : message;
  }

  /** Returns the setup of the run by label; empty for an imported history. */
  private Map<String, @Nullable Object> about() {
    var about = new LinkedHashMap<String, @Nullable Object>();
    if (info.cluster().backend().isEmpty()) {
      return about;
    }
    about.put("started", info.started().toString());
    about.put("seed", Long.toString(info.seed()));
    about.put("workload", info.workload());
    about.put(
        "cluster", info.cluster().backend() + ": " + Secrets.redact(info.cluster().description()));
    about.put("faults", info.faults().plan());
    info.commit().ifPresent(commit -> about.put("commit", commit.id()));
    about.put("reproduce", info.again());
    about.replaceAll((name, text) -> ValueText.escape(String.valueOf(text), WORDS));
    return about;
  }

  /** Returns the evidence of the verdict as pairs of label and text. */
  List<List<String>> facts() {
    var facts = new ArrayList<List<String>>();
    if (anomalies.isEmpty()) {
      fact(facts, "guarantee", Guarantees.of(info.checker()));
    }
    verdict().ifPresent(one -> fact(facts, "anomalies", counts(one)));
    verdict().ifPresent(one -> fact(facts, "isolation", IsolationText.of(one)));
    Evidence evidence = verdict().map(Verdict::evidence).orElse(Evidence.none());
    evidence.gaps().forEach(gap -> fact(facts, "missing", gap));
    EvidenceText.hints(verdict().map(VerdictPolicy::findings).orElse(List.of()), summary.moreTime())
        .forEach(hint -> fact(facts, "hint", hint));
    for (String note : evidence.notes()) {
      if (evidence.kindOf(note) == Evidence.NoteKind.UNTESTED) {
        facts.add(List.of("note", ValueText.message(note, Math.max(WORDS, note.length()))));
      } else {
        fact(facts, "note", note);
      }
    }
    conclusion.ifPresent(one -> one.suppressed().forEach(text -> fact(facts, "problem", text)));
    fact(facts, "operations", EvidenceText.operations(evidence));
    fact(facts, "faults", summary.text(evidence));
    verdict()
        .flatMap(Recovery::in)
        .ifPresent(r -> fact(facts, "succeeded", RecoveryText.succeeded(r, summary::name)));
    fact(facts, "triggers", EvidenceText.triggers(history));
    conclusion
        .map(one -> StatisticsText.of(one, summary::name))
        .ifPresent(all -> all.forEach((label, text) -> fact(facts, label, text)));
    return facts;
  }

  private static String counts(Verdict verdict) {
    var texts = new ArrayList<String>();
    verdict.counts().forEach((name, count) -> texts.add(count + " x " + name));
    return String.join(", ", texts);
  }

  private static void fact(List<List<String>> facts, String label, String text) {
    if (!text.isBlank()) {
      facts.add(List.of(label, ValueText.message(text, WORDS)));
    }
  }
}
