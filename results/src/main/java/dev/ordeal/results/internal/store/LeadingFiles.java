package dev.ordeal.results.internal.store;

import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.internal.RunJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Puts the history, logs, dumps and archives of one session where any other run has them. */
final class LeadingFiles {
  private static final Pattern OWN =
      Pattern.compile("\\..*|run\\.json|report\\.html|verdict(\\.\\d+)?\\.(json|txt)");

  private LeadingFiles() {}

  static void ofLastSession(Path run) {
    SessionFolders.in(run).stream()
        .filter(StoredRun::isRun)
        .reduce((earlier, later) -> later)
        .ifPresent(last -> of(run, last));
  }

  static void of(Path run, Path session) {
    if (!Files.exists(session.resolve(RunFiles.INFO))) {
      return;
    }
    RunInfo info = StoredRun.open(session).info();
    try (var files = Files.list(session)) {
      shareLogs(run, session, info);
      for (Path file : files.toList()) {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            && !OWN.matcher(RunCopy.name(file)).matches()) {
          linkOrCopy(file, run.resolve(RunCopy.name(file)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the files of " + session + " cannot be copied: " + e, e);
    }
    AtomicFiles.write(
        run.resolve(RunFiles.INFO), RunJson.print(joined(StoredRun.open(run).info(), info)));
  }

  /**
   * A cluster that was opened before the trial logs to the run's folder. A copy of such a log would
   * keep the secrets that are overwritten when the cluster closes.
   */
  private static void shareLogs(Path run, Path session, RunInfo info) throws IOException {
    var names = info.cluster().nodes().stream().map(node -> node + ".log").toList();
    try (var files = Files.list(run)) {
      files
          .filter(file ->
              names.contains(RunCopy.name(file))
                  && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .forEach(log -> tryLink(log, session.resolve(RunCopy.name(log))));
    }
  }

  private static void linkOrCopy(Path file, Path target) throws IOException {
    if (!Files.exists(target) || !Files.isSameFile(file, target)) {
      Files.deleteIfExists(target);
      if (!tryLink(file, target)) {
        Files.copy(file, target);
      }
    }
  }

  private static boolean tryLink(Path file, Path link) {
    try {
      Files.createLink(link, file);
      return true;
    } catch (IOException | UnsupportedOperationException existsOrUnsupported) {
      return false;
    }
  }

  private static RunInfo joined(RunInfo run, RunInfo session) {
    return new RunInfo(
        run.trial(),
        run.started(),
        run.seed(),
        run.workload(),
        run.checker(),
        session.cluster(),
        run.concurrency(),
        run.timeLimit(),
        new RunInfo.Faults(run.faults().plan(), session.faults().kinds()),
        run.expected(),
        run.options(),
        run.commit(),
        run.environment(),
        run.again(),
        session.began());
  }
}
