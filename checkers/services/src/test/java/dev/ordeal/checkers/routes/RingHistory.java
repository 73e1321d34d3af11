package dev.ordeal.checkers.routes;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds a routing history of the nodes n1 to n4 from events with times in milliseconds.
 *
 * <p>{@code 500 n1>n3 n1-n2-n3} means that n1 tried to reach n3 at 500 ms, and succeeded by that
 * path. Instead of a path, a dash is a timeout, and {@code error} is an error response. A fourth
 * word replaces the duration of 10 ms. All other events are nemesis operations. Between two of
 * those, a pair without an event succeeds every 200 ms.
 */
final class RingHistory {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");
  private static final long MILLISECOND = 1_000_000;

  private final List<Op> ops = new ArrayList<>();

  private RingHistory() {}

  static History of(String events) {
    return of(events, NODES);
  }

  /** Returns a history in which only the given nodes have clients. */
  static History of(String events, List<String> sources) {
    var all =
        Arrays.stream(events.split(";"))
            .filter(event -> !event.isBlank())
            .map(event -> event.strip().split(" "))
            .sorted(Comparator.comparingLong(RingHistory::time))
            .toList();
    var history = new RingHistory();
    var mentioned = new ArrayList<String>();
    long since = 0;
    for (String[] words : all) {
      if (words[1].contains(">")) {
        mentioned.add(words[1]);
        long duration = words.length > 3 ? Long.parseLong(words[3]) : 10;
        history.attempt(time(words), words[1], words[2], duration);
      } else {
        history.succeed(sources, mentioned, since, time(words));
        history.fault(time(words), words[1], words[2]);
        mentioned.clear();
        since = time(words);
      }
    }
    history.succeed(sources, mentioned, since, time(all.get(all.size() - 1)));
    history.ops.sort(Comparator.comparingLong(Op::time));
    return History.of(history.ops);
  }

  /** Returns the events of a pair that is tried every 100 ms, and fails every other time. */
  static String lossy(String pair, long from, long to) {
    var events = new StringBuilder();
    for (long at = from; at < to; at += 100) {
      String path = (at - from) % 200 == 0 ? pair.replace('>', '-') : "-";
      events.append("%d %s %s; ".formatted(at, pair, path));
    }
    return events.toString();
  }

  /** Returns the events of a pair that is tried every 100 ms, and always fails. */
  static String failing(String pair, long from, long to) {
    return lossy(pair, from, to).replace(pair.replace('>', '-'), "-");
  }

  /** Returns the events of a pair that is tried every 100 ms, and always succeeds. */
  static String succeeding(String pair, long from, long to) {
    String path = pair.substring(pair.indexOf('>') + 1);
    return failing(pair, from, to).replace(" -;", " " + path + ";");
  }

  private static long time(String[] event) {
    return Long.parseLong(event[0]);
  }

  private void succeed(List<String> sources, List<String> except, long from, long to) {
    for (long at = from + 50; at < to - 10; at += 200) {
      for (String source : sources) {
        for (String destination : NODES) {
          String pair = source + ">" + destination;
          if (!source.equals(destination) && !except.contains(pair)) {
            attempt(at, pair, source + "-" + destination, 10);
          }
        }
      }
    }
  }

  private void attempt(long at, String pair, String path, long duration) {
    String[] ends = pair.split(">");
    Op invoke =
        Op.invoke("reach", Map.of("to", ends[1]))
            .withProcess(ops.size())
            .withTime(at * MILLISECOND);
    var result = new HashMap<String, Object>(Map.of("from", ends[0], "to", ends[1]));
    var cause = Map.of("-", FailureCause.NO_RESPONSE, "error", FailureCause.ERROR).get(path);
    if (cause == null) {
      result.put("way", List.of(path.split("-")));
    }
    Op completion = cause == null ? invoke.ok(result) : invoke.fail(cause, path).withValue(result);
    ops.addAll(List.of(invoke, completion.withTime((at + duration) * MILLISECOND)));
  }

  private void fault(long at, String name, String target) {
    String f = Map.of("cut", "partition", "heal", "heal-partition").getOrDefault(name, name);
    Op invoke =
        Op.invoke(f, Map.of("id", target)).withProcess(Op.NEMESIS).withTime(at * MILLISECOND);
    Map<String, ?> done = Map.of("nodes", List.of(target));
    if (target.contains("|")) {
      String[] ends = target.split("\\|");
      var grudge = Map.of(ends[0], List.of(ends[1]), ends[1], List.of(ends[0]));
      done = Map.of("one-pair", grudge, "bit", true);
    }
    ops.addAll(List.of(invoke, invoke.info("").withValue(done).withTime((at + 1) * MILLISECOND)));
  }
}
