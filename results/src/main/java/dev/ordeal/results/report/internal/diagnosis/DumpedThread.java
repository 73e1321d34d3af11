package dev.ordeal.results.report.internal.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A thread in a HotSpot thread dump.
 *
 * @param frames the stack, innermost first, such as {@code shop.Poller.run(Poller.java:42)}
 */
public record DumpedThread(String name, String state, List<String> frames) {
  private static final String STATE = "   java.lang.Thread.State: ";
  private static final String FRAME = "\tat ";
  private static final Pattern JDK = Pattern.compile("(?:javax?|jdk|sun|com\\.sun)\\.");

  /** Well-known libraries. They are only ranked after other code, and never hidden. */
  private static final Pattern LIBRARY =
      Pattern.compile(
          "(?:org\\.(?:apache|springframework|eclipse|hibernate|postgresql|mariadb|h2|jboss|jooq)"
              + "|io\\.(?:netty|lettuce|grpc|vertx|undertow|micrometer|quarkus|micronaut)"
              + "|com\\.(?:zaxxer|mysql|rabbitmq|mongodb|google)|ch\\.qos|redis\\.clients"
              + "|reactor|okhttp3|okio|jakarta|kotlinx?|scala|kafka)\\.");

  /** A proxy may be in the application's package, but has no line to look at. */
  private static final Pattern GENERATED = Pattern.compile("\\$Proxy\\d+\\.|\\$\\$SpringCGLIB");

  private static final String AGENT_THREADS = "ordeal-agent";
  private static final Pattern AGENT_FRAME =
      Pattern.compile(FRAME + "(?:dev\\.ordeal\\.agent|java\\.lang\\.OrdealHooks)\\.");

  private static final Pattern IDLE =
      Pattern.compile("ThreadPoolExecutor\\.getTask\\(|ReferenceQueue\\.remove\\(|Net\\.accept\\(");

  /** Parses a dump. The agent's frames, and lines that the node logged in between, are skipped. */
  public static List<DumpedThread> in(String dump) {
    var threads = new ArrayList<DumpedThread>();
    String name = "";
    List<String> frames = new ArrayList<>();
    for (String line : dump.lines().toList()) {
      if (line.startsWith("\"") && line.lastIndexOf('"') > 0) {
        name = line.substring(1, line.lastIndexOf('"'));
        frames = new ArrayList<>();
      } else if (line.startsWith(STATE)) {
        String state = line.substring(STATE.length()).split(" ", -1)[0];
        if (!name.startsWith(AGENT_THREADS)) {
          threads.add(new DumpedThread(name, state, frames));
        }
      } else if (line.startsWith(FRAME) && !AGENT_FRAME.matcher(line).lookingAt()) {
        frames.add(line.substring(FRAME.length()));
      } else if (line.isEmpty()) {
        frames = new ArrayList<>();
      }
    }
    return threads;
  }

  /** Returns whether the thread runs code outside the JDK, and does not just wait for work. */
  public boolean isAtWork() {
    return site() >= 0 && frames.stream().noneMatch(IDLE.asPredicate());
  }

  /** Returns 0 for the threads that most likely explain a stall, and more for the others. */
  public int rank() {
    int ofState =
        switch (state) {
          case "BLOCKED" -> 0;
          case "TIMED_WAITING" -> 2;
          default -> 1;
        };
    return ofState + (LIBRARY.matcher(frames.get(site())).lookingAt() ? 3 : 0);
  }

  /** Returns a text such as {@code WAITING at Poller.run(Poller.java:42) in Object.wait}. */
  public String place() {
    int site = site();
    String call = site == 0 ? "" : " in " + brief(frames.get(site - 1)).split("\\(", -1)[0];
    return state + " at " + brief(frames.get(site)) + call;
  }

  /** Returns the innermost frame of the application, or else of a library, or else -1. */
  private int site() {
    int library = -1;
    for (int at = 0; at < frames.size(); at++) {
      String frame = frames.get(at);
      if (LIBRARY.matcher(frame).lookingAt()) {
        library = library < 0 ? at : library;
      } else if (!JDK.matcher(frame).lookingAt() && !GENERATED.matcher(frame).find()) {
        return at;
      }
    }
    return library;
  }

  private static String brief(String frame) {
    int method = frame.lastIndexOf('.', frame.indexOf('('));
    return frame.substring(frame.lastIndexOf('.', method - 1) + 1);
  }
}
