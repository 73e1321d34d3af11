package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.LOST_COMMIT;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.logs.Violations.Proof;
import dev.ordeal.checkers.logs.internal.Commits;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks each read of the group's committed offsets. It must return requested offsets, and include
 * the commits that were acknowledged before it.
 *
 * <p>A deposed coordinator can still respond, so a read that lacks a commit may only be stale. The
 * next up-to-date read must then show the same commit. If the group has overwritten it by then, the
 * verdict is open. If the last read still lacks it, it is lost.
 */
final class CommitCheck {
  private static final String QUESTION = "whether a commit is lost";
  private static final String SUBJECT = "committed-offsets";

  /**
   * The offset that a read returned for one key.
   *
   * @param replaced the invocation of the commit that it lacks
   */
  private record Read(int invocation, String key, long offset, OptionalInt replaced) {}

  private final History history;
  private final FinalReads finals;
  private final Violations violations;
  private final Commits commits;

  /** In the order of their completions. */
  private final List<Read> reads = new ArrayList<>();

  /** For a key and an offset that only one commit explains, the last read that returned it. */
  private final Map<Map.Entry<String, Long>, Integer> lastShown = new HashMap<>();

  CommitCheck(History history, FinalReads finals, Violations violations) {
    this.history = history;
    this.finals = finals;
    this.violations = violations;
    this.commits = new Commits(history);
  }

  /** Reports the violations, and returns the verdict for the case that there are none. */
  Verdict check() {
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) == Op.Type.OK && history.f(at).equals("committed")) {
        read(history.partner(at));
      }
    }
    if (!commits.isAcknowledgedBefore(Long.MAX_VALUE) || !violations.forbids(LOST_COMMIT)) {
      return Verdict.valid();
    }
    return checkLast().or(this::checkEarlier).orElseGet(this::checkCrashes);
  }

  private long end(int invocation) {
    return history.time(history.partner(invocation));
  }

  private void read(int at) {
    Budget.spend(1);
    Commits.readBy(history.get(at), history.get(history.partner(at)))
        .forEach((key, offset) -> {
          var replaced = commits.replacing(key, offset, history.time(at), end(at));
          reads.add(new Read(at, key, offset, replaced));
          if (replaced.isEmpty() && commits.isRequestedOnce(key, offset, end(at))) {
            lastShown.merge(Map.entry(key, offset), at, Math::max);
          }
          if (offset != 0 && commits.possibleUntil(key, offset, end(at)) == Commits.NEVER) {
            unrequested(key, offset, at);
          }
        });
  }

  /** Checks the last final read of each key on each node. */
  private Optional<Verdict> checkLast() {
    var last = new LinkedHashMap<List<String>, Read>();
    for (Read read : reads) {
      if (finals.isFinal(history.get(read.invocation))) {
        String node = finals.namesNodes() ? finals.reader(history.process(read.invocation)) : "";
        last.merge(
            List.of(node, read.key),
            read,
            (one, other) -> one.invocation > other.invocation ? one : other);
      }
    }
    if (last.isEmpty()) {
      return Optional.of(finals.undecided(QUESTION, "read of the committed offsets succeeded"));
    }
    var outdated = last.values().stream().filter(read -> read.replaced.isPresent()).toList();
    boolean isOfTrial = FinalWindow.in(history).isPresent();
    outdated.stream()
        .filter(read -> !isOfTrial || finals.isAtDeadline(history.get(read.invocation)))
        .forEach(this::lost);
    return outdated.stream()
        .findFirst()
        .map(any ->
            finals.undecided(QUESTION, "outdated read of the committed offsets was repeated"));
  }

  /** Looks for an outdated read that the next up-to-date one does not show to be merely stale. */
  private Optional<Verdict> checkEarlier() {
    var open = new HashMap<String, List<Read>>();
    for (Read read : reads) {
      List<Read> ofKey = open.computeIfAbsent(read.key, any -> new ArrayList<>());
      if (read.replaced.isPresent()) {
        ofKey.add(read);
        continue;
      }
      Budget.spend(1 + ofKey.size());
      for (Read outdated : ofKey) {
        if (follows(read, outdated) && !showsCommit(read, outdated)) {
          return Optional.of(doubt(outdated, "the group committed again before a read showed it"));
        }
      }
      ofKey.removeIf(outdated -> follows(read, outdated));
    }
    return open.values().stream()
        .flatMap(List::stream)
        .min(Comparator.comparingInt(Read::invocation))
        .map(outdated -> doubt(outdated, "no later read showed it"));
  }

  private boolean follows(Read later, Read earlier) {
    return later.invocation > history.partner(earlier.invocation);
  }

  /** Returns whether no commit since an outdated read explains the result of a later one. */
  private boolean showsCommit(Read later, Read outdated) {
    long end = end(outdated.invocation);
    return commits.possibleUntil(later.key, later.offset, end)
        == commits.possibleUntil(later.key, later.offset, end(later.invocation));
  }

  private Verdict doubt(Read outdated, String why) {
    return Verdict.unknown(
        Gap.Cause.CHECK_UNDECIDED,
        ("cannot decide %s: %s, and %s. That read may only be stale: repeat such a read before the"
                + " next commit")
            .formatted(
                QUESTION,
                lacking(outdated, "at " + Notation.moment(history.time(outdated.invocation))),
                why));
  }

  /**
   * A broker may lose only its latest commit, and a new commit hides that. So for any nodes that
   * crashed after a commit, reads must show that the latest one survived one of their crashes.
   */
  private Verdict checkCrashes() {
    var crashes =
        FaultTimeline.inferred(history).faults().stream()
            .filter(fault -> fault.isCrash() && !fault.isIneffective())
            .toList();
    var byVictims = new LinkedHashMap<Set<String>, List<AppliedFault>>();
    for (AppliedFault crash : crashes) {
      if (commits.isAcknowledgedBefore(crash.began().time())) {
        byVictims
            .computeIfAbsent(Set.copyOf(crash.targets().nodes()), any -> new ArrayList<>())
            .add(crash);
      }
    }
    if (byVictims.isEmpty() && !crashes.isEmpty()) {
      var obligation = Obligation.open(Obligation.Kind.CHECK, SUBJECT);
      return Verdict.valid()
          .withEvidence(
              Evidence.of(List.of(obligation.notApplicable("no commit preceded a crash"))));
    }
    return byVictims.values().stream()
        .filter(alike -> alike.stream().noneMatch(this::isLatestCommitRead))
        .findFirst()
        .map(alike -> unobserved(alike.get(0)))
        .orElseGet(Verdict::valid);
  }

  /**
   * The crash happened at some time during its injection, so several commits may have been the
   * latest. A read certainly follows the crash if it began after the injection. On the assumption
   * that a commit was the latest, so does a read that began after a later commit.
   */
  private boolean isLatestCommitRead(AppliedFault crash) {
    int applied = crash.applied().position();
    int[] candidates = commits.possiblyLatest(crash.began().position(), applied);
    for (int commit : candidates) {
      Budget.spend(candidates.length);
      int crashed =
          IntStream.of(candidates)
              .filter(later -> later > history.partner(commit))
              .map(history::partner)
              .reduce(applied, Math::min);
      if (!LogSteps.offsets(history.value(commit)).entrySet().stream()
          .allMatch(offset -> lastShown.getOrDefault(offset, -1) > crashed)) {
        return false;
      }
    }
    return true;
  }

  private static Verdict unobserved(AppliedFault crash) {
    return Verdict.unknown(
        Gap.Cause.CHECK_UNDECIDED,
        ("cannot decide %s: after the %s at %s, another commit may have overwritten the latest one"
                + " before a client read it. Use more than one key, or inject more crashes")
            .formatted(QUESTION, crash.kind(), Notation.moment(crash.began().time())));
  }

  private void unrequested(String key, long offset, int read) {
    violations.add(
        "unrequested-commit",
        List.of(key, offset),
        () ->
            new Proof(
                "the committed offset of key %s is %d, which no client had committed"
                    .formatted(key, offset),
                key,
                List.of(),
                List.of(history.partner(read))));
  }

  private String lacking(Read read, String when) {
    return "p%d's commit of key %s was acknowledged, but %s the group has %s"
        .formatted(
            history.process(read.replaced.orElseThrow()),
            read.key,
            when,
            read.offset == 0 ? "no committed offset" : "the older offset " + read.offset);
  }

  private void lost(Read read) {
    violations.add(
        LOST_COMMIT,
        read.key,
        () ->
            new Proof(
                lacking(read, finals.when(history.get(read.invocation))),
                read.key,
                List.of(),
                List.of(history.partner(read.invocation), read.replaced.orElseThrow())));
  }
}
