package dev.ordeal.harness.internal.diagnosis;

import dev.ordeal.checkers.internal.events.SilencedCall;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The threads of one JVM that wait in a call, and have not run between some thread dumps.
 *
 * @param stacks by the name, the number and the CPU time of each thread
 */
public record BlockedThreads(Map<String, String> stacks) {
  private static final Pattern HEADER = Pattern.compile("\"(?!ordeal-agent).*\" #\\d+ .*cpu=\\S+");
  private static final Pattern READ =
      Pattern.compile("Socket(?:Impl|InputStream|ChannelImpl)\\.(?:read|socketRead|blockingRead)");
  private static final Pattern RESULT =
      Pattern.compile(
          "(?:Future|Promise|Latch|Cell)\\w*\\.(?:get|join|await|sync)"
              + "|\\.(?:waitAndDrain|takeHeaders|submitRequest|waitFor(?:Response|Confirms))");
  private static final Pattern SQL = Pattern.compile("sql|jdbc|r2dbc");
  private static final Pattern ON_PURPOSE =
      Pattern.compile(
          "(?i)\\.(?:b[lrz]m?(?:pop|move)|xread|getNotifications)|Jedis\\w*PubSub|\\.getTask\\(");

  /** Reads a dump. It is empty if the dump is incomplete, or lacks CPU times or virtual threads. */
  public static Optional<BlockedThreads> in(String dump) {
    var stacks = new LinkedHashMap<String, String>();
    String thread = "";
    for (String line : dump.lines().toList()) {
      if (line.startsWith("\"")) {
        var header = HEADER.matcher(line);
        thread = header.lookingAt() ? header.group() : "";
      } else if (line.startsWith("\tat ") && !thread.isEmpty()) {
        stacks.merge(thread, line, String::concat);
      }
    }
    boolean isWhole =
        !stacks.isEmpty()
            && dump.contains(JvmThreads.LAST_LINE)
            && !dump.contains("\"VirtualThread-");
    stacks.values().removeIf(ON_PURPOSE.asPredicate());
    return Optional.of(new BlockedThreads(stacks)).filter(any -> isWhole);
  }

  /** Returns those that had not run by the time of a later dump. */
  public BlockedThreads stillIn(BlockedThreads later) {
    return where(later.stacks::containsKey);
  }

  /** Returns those that had run or ended by the time of a later dump. */
  public BlockedThreads goneIn(BlockedThreads later) {
    return where(thread -> !later.stacks.containsKey(thread));
  }

  private BlockedThreads where(Predicate<String> thread) {
    var some = new LinkedHashMap<>(stacks);
    some.keySet().removeIf(thread.negate());
    return new BlockedThreads(some);
  }

  /**
   * Returns a thread that may have made a call. In an unknown protocol, any wait may be intended.
   */
  public Optional<String> caller(SilencedCall call) {
    return reader(call)
        .or(() -> first(RESULT, call).filter(any -> call.waiting() != SilencedCall.Wait.UNKNOWN));
  }

  /**
   * Returns a caller that reads its socket itself. In other protocols, a background thread reads,
   * whether or not a caller waits.
   */
  public Optional<String> reader(SilencedCall call) {
    return first(READ, call)
        .filter(any ->
            call.waiting() == SilencedCall.Wait.EXCLUSIVE || call.protocol().equals("redis"));
  }

  /** Returns the stack of the {@link #caller}. */
  public Optional<String> callerStack(SilencedCall call) {
    return caller(call)
        .flatMap(name ->
            Stream.concat(waiting(READ, call), waiting(RESULT, call))
                .filter(one -> name(one).equals(name))
                .findFirst())
        .map(Map.Entry::getValue);
  }

  private Optional<String> first(Pattern frame, SilencedCall call) {
    return waiting(frame, call).map(BlockedThreads::name).findFirst();
  }

  private Stream<Map.Entry<String, String>> waiting(Pattern frame, SilencedCall call) {
    return stacks.entrySet().stream()
        .filter(one -> frame.matcher(one.getValue()).find())
        .filter(one -> !call.isSql() || SQL.matcher(one.getValue()).find());
  }

  private static String name(Map.Entry<String, String> thread) {
    return thread.getKey().substring(1, thread.getKey().lastIndexOf('"'));
  }
}
