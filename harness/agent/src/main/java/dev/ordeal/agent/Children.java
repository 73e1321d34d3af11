package dev.ordeal.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Notices that the JVM runs other programs, whose I/O no hook can see. */
final class Children {
  /** The position of {@code cminflt} among the fields that follow the command in proc(5). */
  private static final int CHILD_PAGE_FAULTS_FIELD = 8;

  /** A library may run a program such as {@code uname} once, when it is loaded. */
  private static final int MIN_ACTIVE_PERIODS = 2;

  private String lastEnded = "";
  private int activePeriods;

  /** Ends a period, and returns whether other programs have run in several periods. */
  synchronized boolean haveRunRepeatedly() {
    String ended = ended();
    if (!lastEnded.isEmpty() && (!ended.equals(lastEnded) || isAnyRunning())) {
      activePeriods++;
    }
    lastEnded = ended;
    return activePeriods >= MIN_ACTIVE_PERIODS;
  }

  /** Returns text that changes whenever a child ends. It is empty on systems other than Linux. */
  private static String ended() {
    try {
      String stat = Files.readString(Path.of("/proc/self/stat"), StandardCharsets.ISO_8859_1);
      return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[CHILD_PAGE_FAULTS_FIELD];
    } catch (IOException noProc) {
      return "";
    }
  }

  /** Another JVM inherits the agent. */
  private static boolean isAnyRunning() {
    return ProcessHandle.current()
        .children()
        .flatMap(child -> child.info().command().stream())
        .anyMatch(command -> !command.endsWith("/java"));
  }
}
