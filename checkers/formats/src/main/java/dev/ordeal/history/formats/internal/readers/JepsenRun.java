package dev.ordeal.history.formats.internal.readers;

import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.mapping.Importer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows Jepsen's own messages, which show how much of a run a log has. This class is mutable. */
final class JepsenRun {
  private static final String TIME_BEGINS = "Relative time begins now";

  /** Matches what the versions of Jepsen log before the first op. */
  private static final Pattern START =
      Pattern.compile(TIME_BEGINS + "|Running worker \\d+|Worker \\d+ starting");

  boolean hasOps;
  boolean hasSetup;
  private boolean hasStart;
  private boolean hasEnd;
  private boolean isOver;
  private String crash = "";

  void message(int line, String text) {
    hasSetup |= !hasOps;
    hasStart |= START.matcher(text).matches();
    isOver |= hasOps && text.equals(TIME_BEGINS);
    hasEnd |= hasOps && text.startsWith("Run complete");
    isOver |= hasEnd || (hasOps && text.startsWith("Running test"));
    crash = text.startsWith("Test crashed") ? " (the test crashed in line " + line + ")" : crash;
  }

  void op() {
    if (isOver) {
      throw new MalformedHistoryException("the log has a second run here: keep one run per file");
    }
    hasOps = true;
  }

  void finish(Importer importer) {
    if (hasStart || hasEnd) {
      // The lines of one run are in the order of its events, even if a fault sets the clock.
      importer.trustLines();
    }
    if (hasSetup && importer.ops().size() == 0) {
      throw new MalformedHistoryException(
          "the log has no ops" + crash + ": if the run has a history.edn, check that");
    } else if (hasEnd ? !hasSetup : hasStart) {
      importer.note("the log lacks the " + (hasEnd ? "beginning" : "end") + " of the run" + crash);
      String question =
          "the ops that the log lacks change nothing. Check the run's history.edn, or, for this"
              + " part alone, the output of ordeal convert";
      importer.lacksOps(question, part -> hasEnd ? Stream.empty() : Stream.of(open(part)));
    }
  }

  /** Ends a history with a fault, so that none of its reads is taken for the final state. */
  private static History open(History part) {
    var all = History.builder();
    part.forEach(all::add);
    all.add(Op.invoke("kill", null).withProcess(Op.NEMESIS).withTime(all.lastTime()));
    return all.build();
  }
}
