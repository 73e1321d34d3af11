package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.LOST_COMMIT;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.logs.Violations.Proof;
import dev.ordeal.checkers.logs.internal.Commits;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;

/**
 * Checks the committed offsets of the group. Each must have been requested, and the last ones that
 * were read must include the acknowledged commits. Earlier reads may be stale, because a deposed
 * coordinator can still respond.
 */
record CommitCheck(History history, FinalReads finals, Violations violations) {

  /** Reports the violations, and returns the verdict for the case that there are none. */
  Verdict check() {
    int[] reads =
        history
            .invocations()
            .filter(at -> history.f(at).equals("committed") && history.outcome(at) == Op.Type.OK)
            .toArray();
    int last = reads.length == 0 ? -1 : reads[reads.length - 1];
    var commits = new Commits(history, last < 0 ? Long.MAX_VALUE : history.time(last));
    for (int read : reads) {
      Budget.spend(1);
      offsets(read).forEach((key, offset) -> checkRequested(commits, read, key, offset));
    }
    if (commits.isEmpty() || !violations.forbids(LOST_COMMIT)) {
      return Verdict.valid();
    }
    String question = "whether a commit is lost";
    if (last < 0 || !finals.isFinal(history.get(last))) {
      return finals.undecided(question, "read of the committed offsets succeeded");
    }
    boolean isDeciding =
        FinalWindow.in(history).isEmpty() || finals.isAtDeadline(history.get(last));
    for (var offset : offsets(last).entrySet()) {
      var commit = commits.replacing(offset.getKey(), offset.getValue());
      if (commit.isPresent() && !isDeciding) {
        return finals.undecided(question, "outdated read of the committed offsets was repeated");
      }
      commit.ifPresent(at -> lost(offset.getKey(), offset.getValue(), at, last));
    }
    return Verdict.valid();
  }

  private Map<String, Long> offsets(int read) {
    return Commits.readBy(history.get(read), history.get(history.partner(read)));
  }

  private void checkRequested(Commits commits, int read, String key, long offset) {
    if (!commits.isRequested(key, offset)) {
      violations.add(
          "unrequested-commit",
          List.of(key, offset),
          () ->
              new Proof(
                  "the committed offset of key %s is %d, which no client committed"
                      .formatted(key, offset),
                  key,
                  List.of(),
                  List.of(history.partner(read))));
    }
  }

  private void lost(String key, long offset, int commit, int read) {
    String because =
        "p%d's commit of key %s was acknowledged, but %s the group has %s"
            .formatted(
                history.process(commit),
                key,
                finals.when(history.get(read)),
                offset == 0 ? "no committed offset" : "the older offset " + offset);
    violations.add(
        LOST_COMMIT,
        key,
        () -> new Proof(because, key, List.of(), List.of(history.partner(read), commit)));
  }
}
