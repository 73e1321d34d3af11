package dev.ordeal.checkers.internal.judge;

import static dev.ordeal.checkers.internal.experiments.ExperimentLog.BASELINE;
import static dev.ordeal.checkers.internal.experiments.ExperimentLog.SEQUENCE;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Entry;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Session;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.timeline.FaultTrait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the result of each experiment, and the verdict of the whole list, from the verdicts that
 * {@link Judge} gave its sessions. Running, finished and killed runs are judged alike.
 */
public final class ExperimentJudge {
  private static final String ENDED = "the run ended before this experiment did";

  private final ExperimentLog recorded;

  /** The log without the sessions that failed only because of old state. */
  private final ExperimentLog log;

  private final Map<Integer, Verdict> verdicts;
  private final SessionEvidence evidence;
  private final List<Blame> blames;
  private final List<ExperimentRow> rows = new ArrayList<>();
  private final Set<String> unresolved = new LinkedHashSet<>();

  /** Whether an acceptance was needed. */
  public enum Use {
    OCCURRED,
    /** Its experiments ran, and none had its anomaly. */
    NO_LONGER_OCCURS,
    /** Some of its experiments were not run or not decided, and no other had its anomaly. */
    NOT_TESTED,
    /** The list has no experiment of its name. */
    NO_EXPERIMENT
  }

  /**
   * Judges a run.
   *
   * @param verdicts those of the sessions that have one, by their numbers
   */
  public ExperimentJudge(ExperimentLog recorded, Map<Integer, Verdict> verdicts) {
    this.recorded = recorded;
    this.log = recorded.keeping(one -> one.failedControl().isEmpty());
    this.verdicts = Map.copyOf(verdicts);
    var complete =
        log.sessions().stream()
            .filter(Session::hasSteps)
            .filter(
                one -> one.attempts().stream().noneMatch(any -> any.ending() == Ending.UNFINISHED));
    blames = Blame.in(log, verdicts);
    evidence =
        new SessionEvidence(
            log.sessions().stream().flatMap(one -> verdict(one).stream()).toList(),
            complete
                .flatMap(one -> verdict(one).stream())
                .filter(one ->
                    one.anomalies().stream()
                        .map(any -> Symptom.of(any).text())
                        .allMatch(baselineSymptoms()::contains))
                .toList());
    blames.forEach(blame -> blame.suspect().ifPresent(unresolved::add));
    log.entries().forEach(entry -> rows.add(row(entry)));
    if (blames.stream().anyMatch(one -> one.experiment().equals(SEQUENCE))) {
      rows.add(row(new Entry(SEQUENCE, "", log.command(), Optional.empty())));
    }
  }

  /** Returns the facts that were judged. */
  public ExperimentLog log() {
    return recorded;
  }

  /** Returns one result for each experiment, in the order of the list. */
  public List<ExperimentRow> rows() {
    return List.copyOf(rows);
  }

  /** Returns the experiment that caused each symptom of each session. */
  public List<Blame> blames() {
    return List.copyOf(blames);
  }

  /** Returns the experiments whose results need another session. */
  public List<String> unresolved() {
    return List.copyOf(unresolved);
  }

  /** Returns whether the trial accepts an anomaly of an experiment. */
  public boolean accepts(String experiment, Anomaly anomaly) {
    return log.acceptances().stream().anyMatch(one -> one.covers(experiment, anomaly));
  }

  /** Returns whether the system is stuck or leaves work undone even without faults. */
  public boolean failsEveryCheck() {
    return ofBaseline()
        .anyMatch(one -> VerdictPolicy.mayBeDueToHang(one) && !accepts(BASELINE, one));
  }

  /** Returns the symptoms that the system has even without faults. */
  public List<String> baselineSymptoms() {
    return ofBaseline().map(one -> Symptom.of(one).text()).distinct().toList();
  }

  /** Returns false if the baseline has an anomaly that fails a check even when it is known. */
  public boolean mayPassBaseline() {
    return Blame.mayPassBaseline(blames);
  }

  private Stream<Anomaly> ofBaseline() {
    return blames.stream()
        .filter(one -> one.experiment().equals(BASELINE))
        .flatMap(one -> one.anomalies().stream());
  }

  /** Returns whether an acceptance was needed. */
  public Use use(Acceptance acceptance) {
    var own = rows.stream().filter(row -> acceptance.experiments().matches(row.name())).toList();
    if (blames.stream()
        .anyMatch(one -> acceptance.covers(one.experiment(), one.anomalies().get(0)))) {
      return Use.OCCURRED;
    } else if (own.isEmpty() && !acceptance.experiments().matches(SEQUENCE)) {
      return Use.NO_EXPERIMENT;
    }
    return own.stream().allMatch(ExperimentJudge::isDecided)
        ? Use.NO_LONGER_OCCURS
        : Use.NOT_TESTED;
  }

  private static boolean isDecided(ExperimentRow row) {
    return row.status() != Status.NOT_RUN && row.status() != Status.INCONCLUSIVE;
  }

  /** Returns the verdict of a session, unless it has none. */
  public Optional<Verdict> verdict(Session session) {
    return Optional.ofNullable(verdicts.get(session.number()));
  }

  private List<Gap> findings(Session session) {
    return verdict(session).map(evidence::findings).orElse(List.of()).stream()
        .map(Finding::gap)
        .toList();
  }

  /** The most serious result counts. Of equal ones, a later session has the shorter history. */
  private ExperimentRow row(Entry entry) {
    var results = new ArrayList<ExperimentRow>();
    Optional<ExperimentRow> cutShort = Optional.empty();
    for (Session session : log.sessions()) {
      var blamed =
          blames.stream()
              .filter(one ->
                  one.session().number() == session.number()
                      && one.experiment().equals(entry.name()))
              .toList();
      var attempt =
          session.attempts().stream()
              .filter(one -> one.experiment().equals(entry.name()))
              .findFirst();
      var blank =
          new ExperimentRow(
              entry.name(),
              Status.PASSED,
              List.of(),
              "",
              entry.command(),
              session.number(),
              attempt);
      if (!blamed.isEmpty()) {
        results.add(failed(entry, blamed));
      } else if (attempt.isPresent()
          && attempt.get().ending() != Ending.UNFINISHED
          && (entry.name().equals(BASELINE)
              || verdict(session).filter(one -> Blame.voidsChecks(session, one, log)).isEmpty())) {
        results.add(finished(blank, attempt.get(), entry, session));
      } else if (attempt.isPresent()
          && verdict(session).filter(one -> !one.anomalies().isEmpty()).isPresent()) {
        cutShort = Optional.of(cutShort(blank, attempt.get(), session));
      } else if (attempt.isPresent() && (results.isEmpty() || verdict(session).isPresent())) {
        results.add(unfinished(blank, session));
      }
    }
    doubtful(entry).ifPresent(results::add);
    if (results.isEmpty() && cutShort.isPresent()) {
      unresolved.add(entry.name());
      return cutShort.get();
    } else if (!entry.name().equals(BASELINE)) {
      Collections.reverse(results);
    }
    String why = entry.omission().map(Omission::clause).orElse(ENDED);
    return results.stream()
        .reduce(BinaryOperator.maxBy(Comparator.comparing(ExperimentRow::status)))
        .orElse(
            new ExperimentRow(
                entry.name(),
                Status.NOT_RUN,
                List.of(),
                why,
                entry.command(),
                0,
                Optional.empty()));
  }

  /** An anomaly after a fault may be real, even if old state has failed the control too. */
  private Optional<ExperimentRow> doubtful(Entry entry) {
    for (Session session : recorded.sessions()) {
      var anomalies = verdict(session).map(Verdict::anomalies).orElse(List.of());
      var attempt =
          session.attempts().stream()
              .filter(
                  one -> one.experiment().equals(entry.name()) && !entry.name().equals(BASELINE))
              .findFirst();
      if (session.failedControl().isPresent() && !anomalies.isEmpty() && attempt.isPresent()) {
        String why =
            "its session had %s, but the fault-free control %s failed too"
                .formatted(Symptom.of(anomalies.get(0)).text(), session.failedControl().get());
        return Optional.of(
            new ExperimentRow(
                entry.name(),
                Status.INCONCLUSIVE,
                List.of(),
                why,
                entry.command(),
                session.number(),
                attempt));
      }
    }
    return Optional.empty();
  }

  private ExperimentRow cutShort(ExperimentRow row, Attempt attempt, Session session) {
    var group = session.sharing(attempt).stream().map(Attempt::experiment).toList();
    boolean hasFailedMember =
        blames.stream()
            .anyMatch(one ->
                one.session().number() == session.number() && group.contains(one.experiment()));
    return hasFailedMember
        ? row.as(Status.NOT_RUN, "it ran together with a failed one, and was not repeated")
        : row.as(
            Status.INCONCLUSIVE,
            "an anomaly in its session could not be traced, and this experiment was not repeated"
                + " alone");
  }

  private ExperimentRow failed(Entry entry, List<Blame> blamed) {
    Blame first = blamed.get(0);
    var all =
        blamed.stream()
            .flatMap(one -> one.anomalies().stream())
            .sorted(Comparator.comparing(one -> accepts(entry.name(), one)))
            .toList();
    var row =
        new ExperimentRow(
            entry.name(),
            Status.FAILED,
            all,
            first.detail(),
            // Alone, the experiment may end before its damage appears.
            first.detail().isEmpty() ? entry.command() : log.command(),
            first.session().number(),
            Optional.of(first.attempt()));
    var others = all.stream().filter(one -> !accepts(entry.name(), one)).map(Symptom::of).toList();
    if (!others.isEmpty()) {
      return !entry.name().equals(BASELINE)
              && ofBaseline().map(Symptom::of).toList().containsAll(others)
          ? row.as(Status.INCONCLUSIVE, others.get(0).text() + " also occurs without faults")
          : row;
    }
    String reasons =
        log.acceptances().stream()
            .filter(one -> all.stream().anyMatch(anomaly -> one.covers(entry.name(), anomaly)))
            .map(Acceptance::reason)
            .distinct()
            .collect(Collectors.joining("; "));
    return findings(first.session()).stream()
        .filter(Gap::isOfRecovery)
        .findFirst()
        .map(gap -> row.as(Status.INCONCLUSIVE, gap.text()))
        .orElse(row.as(Status.ACCEPTED, reasons));
  }

  /**
   * A check shows nothing if the faults missed the traffic, or the observers the actions. The
   * connections that hang at the end of a session belong to the check that has failed.
   */
  private ExperimentRow finished(
      ExperimentRow passed, Attempt attempt, Entry entry, Session session) {
    if (attempt.ending() != Ending.CHECKED) {
      return passed.as(
          attempt.ending() == Ending.SKIPPED ? Status.NOT_RUN : Status.INCONCLUSIVE,
          attempt.detail());
    } else if (attempt.goals().isViolated() && verdict(session).isEmpty()) {
      return passed.as(Status.NOT_RUN, ENDED);
    } else if (attempt.goals().missed().isPresent()) {
      return missed(passed, attempt.goals(), session);
    }
    Optional<Gap> late = lateWork(attempt, session);
    if (late.isPresent()) {
      return passed.as(Status.INCONCLUSIVE, late.get().text());
    }
    var pointless =
        verdict(session).stream()
            .flatMap(one -> one.evidence().obligations().stream())
            .filter(one -> one.status() == Obligation.Status.NOT_APPLICABLE)
            .filter(
                one -> one.kind() == Obligation.Kind.FAULT && one.subject().equals(entry.name()))
            .findFirst();
    if (pointless.isPresent()) {
      return passed.as(Status.NOT_RUN, pointless.get().detail());
    }
    boolean hasFailedLater =
        session.attempts().stream().anyMatch(one -> one.ending() == Ending.UNFINISHED);
    if (!entry.name().equals(BASELINE) && hasDamage(session) && !findings(session).isEmpty()) {
      return passed.as(Status.INCONCLUSIVE, findings(session).get(0).text());
    }
    return findings(session).stream()
        .filter(gap -> !(hasFailedLater && gap.cause() == Cause.CONNECTIONS_HUNG))
        .filter(gap ->
            gap.cause().obligation() == Obligation.Kind.LINK
                ? gap.subject().equals(entry.target())
                    && gap.category().compareTo(Gap.Category.UNEXERCISED) < 0
                : gap.category() == Gap.Category.MISWIRED
                    || (gap.cause().obligation() == Obligation.Kind.CHECK
                        && gap.category().compareTo(Gap.Category.UNDECIDED) <= 0
                        && gap.cause() != Cause.NOTHING_TO_CHECK
                        && !(gap.cause() == Cause.FOREIGN_ROWS && entry.name().equals(BASELINE))
                        && !hasFailedLater))
        .findFirst()
        .map(gap -> passed.as(Status.INCONCLUSIVE, gap.text()))
        .orElse(passed);
  }

  /** The checker reports late work for a whole session, so it concerns each of its failovers. */
  private Optional<Gap> lateWork(Attempt attempt, Session session) {
    var goal = Optional.of(Goal.APPLICATION_WORK);
    boolean isUnexplained =
        session.attempts().stream().noneMatch(one -> one.goals().missed().equals(goal));
    return findings(session).stream()
        .filter(gap -> Goals.isMissed(Goal.APPLICATION_WORK, gap))
        .findFirst()
        .filter(_ -> isUnexplained && attempt.goals().declared().contains(Goal.APPLICATION_WORK));
  }

  /** A verdict lacks the finding of a required goal if the user has waived it. */
  private ExperimentRow missed(ExperimentRow row, Goals goals, Session session) {
    var codes = findings(session).stream().map(Gap::code).toList();
    return goals
        .finding()
        .filter(gap -> verdict(session).isEmpty() || codes.contains(gap.code()))
        .map(gap -> row.as(Status.INCONCLUSIVE, gap.text()))
        .orElse(row.as(Status.NOT_RUN, "it missed its goal"));
  }

  /** An experiment that leaves damage has a session of its own, whose final phase is its check. */
  private boolean hasDamage(Session session) {
    return verdict(session).stream()
        .flatMap(one -> one.evidence().faults().entrySet().stream())
        .anyMatch(kind ->
            kind.getValue().bit() > 0 && FaultTraits.has(kind.getKey(), FaultTrait.LEAVES_DAMAGE));
  }

  private ExperimentRow unfinished(ExperimentRow row, Session session) {
    if (verdict(session).isEmpty()) {
      return session.error().isEmpty()
          ? row.as(Status.NOT_RUN, ENDED)
          : row.as(Status.INCONCLUSIVE, session.error());
    }
    return findings(session).stream()
        .min(
            Comparator.comparing((Gap gap) -> gap.cause() == Cause.INTERRUPTED)
                .thenComparing(Gap::category))
        .map(gap -> row.as(Status.INCONCLUSIVE, gap.text()))
        .orElse(row.as(Status.NOT_RUN, "its check ended with a finding that is waived"));
  }

  private Stream<Anomaly> violations(Session session) {
    return blames.stream()
        .filter(one -> one.session().number() == session.number())
        .flatMap(
            one -> one.anomalies().stream().filter(anomaly -> !accepts(one.experiment(), anomaly)));
  }

  private List<Anomaly> violations() {
    return Verdict.of(log.sessions().stream().flatMap(this::violations).toList()).anomalies();
  }

  /**
   * Returns the session with the first anomaly of the verdict, or with a finding, or the longest.
   */
  public int leadingSession() {
    var worst = violations().stream().limit(1).toList();
    return log.sessions().stream()
        .reduce(
            BinaryOperator.maxBy(
                Comparator.comparing((Session one) -> violations(one).anyMatch(worst::contains))
                    .thenComparing(one -> !findings(one).isEmpty())
                    .thenComparing(one -> verdict(one).isPresent())
                    .thenComparingInt(one -> one.attempts().size())))
        .map(Session::number)
        .orElse(1);
  }

  /**
   * Returns the verdict of the whole. Each witness refers to the history of its own session, and
   * the statistics are those of the {@link #leadingSession}.
   */
  public Verdict verdict() {
    var codes = new HashSet<String>();
    var findings = new ArrayList<Finding>();
    for (Session session : log.sessions()) {
      boolean isViolated = violations(session).findAny().isPresent();
      verdict(session).map(evidence::findings).orElse(List.of()).stream()
          .filter(one ->
              !(isViolated && followsFromViolation(one.gap())) && codes.add(one.gap().code()))
          .forEach(findings::add);
    }
    List<Anomaly> violations = violations();
    if (violations.isEmpty() && findings.isEmpty()) {
      incompleteness().ifPresent(gap -> findings.add(new Finding(gap, false)));
    }
    var counts = new HashMap<String, Verdict.Count>();
    for (Session session : log.sessions()) {
      var own = new HashMap<>(verdict(session).map(Verdict::counts).orElse(Map.of()));
      own.keySet().retainAll(violations(session).map(Anomaly::name).toList());
      own.forEach((name, count) ->
          counts.merge(
              name,
              count,
              (a, b) -> new Verdict.Count(a.number() + b.number(), a.exact() && b.exact())));
    }
    Verdict leading = verdicts.getOrDefault(leadingSession(), Verdict.valid());
    String reason =
        findings.stream()
            .filter(one -> one.leavesUndecided() && violations.isEmpty())
            .findFirst()
            .map(one -> one.gap().text())
            .orElse("");
    var joined =
        new Verdict(
            violations.isEmpty() ? Validity.UNKNOWN : Validity.INVALID,
            violations,
            reason,
            evidence.totals(),
            leading.stats(),
            leading.parts(),
            counts);
    return Obligations.settled(
        Finding.replacedIn(joined, findings, evidence.settled()), new Waivers(List.of()));
  }

  private static boolean followsFromViolation(Gap finding) {
    return finding.isOfRecovery() || Goals.isMissed(Goal.APPLICATION_WORK, finding);
  }

  /** Returns why the list is incomplete, although no session has a finding. */
  private Optional<Gap> incompleteness() {
    for (Session session : log.sessions()) {
      if (verdict(session).isEmpty()) {
        return Optional.of(
            new Gap(
                Cause.INTERRUPTED,
                ("Session " + session.number() + " has no verdict. " + session.error()).strip()));
      }
    }
    for (int i = 0; i < log.entries().size(); i++) {
      ExperimentRow row = rows.get(i);
      Reason reason = log.entries().get(i).omission().map(Omission::reason).orElse(Reason.STOPPED);
      if (row.status() == Status.INCONCLUSIVE
          || (row.attempt().isEmpty() && reason == Reason.STOPPED)) {
        return Optional.of(
            new Gap(
                Cause.INTERRUPTED,
                "The experiment \"%s\" has no result: %s.".formatted(row.name(), row.detail())));
      }
    }
    var reasons =
        log.entries().stream()
            .skip(1)
            .map(one -> one.omission().map(Omission::reason).orElse(Reason.STOPPED))
            .toList();
    boolean isEmptyShare =
        (reasons.contains(Reason.OTHER_SHARD)
                && Set.of(Reason.OTHER_SHARD, Reason.EXCLUDED, Reason.NOT_QUICK)
                    .containsAll(reasons))
            || Set.copyOf(reasons).equals(Set.of(Reason.NOT_SELECTED));
    return isEmptyShare || rows.stream().skip(1).anyMatch(ExperimentJudge::isDecided)
        ? untestedLoss()
        : Optional.of(new Gap(Cause.NOTHING_TO_CHECK, "No experiment ran."));
  }

  /** Returns the finding about a declared loss that no experiment with a result has caused. */
  private Optional<Gap> untestedLoss() {
    var tested =
        rows.stream()
            .filter(ExperimentJudge::isDecided)
            .flatMap(row -> row.attempt().stream())
            .map(Attempt::goals)
            .toList();
    return log.losses().entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .filter(loss -> tested.stream().noneMatch(one -> one.tests(loss.getKey(), loss.getValue())))
        .map(loss -> Goals.untestedLoss(loss.getKey(), loss.getValue()))
        .findFirst();
  }
}
