package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Counts the requests of one proxy by name. If too many names differ first in the same segment,
 * that segment is free text, and they collapse into one name, such as {@code GET /users/X}. The
 * names of a start, such as those of a migration, do not count against those of the load.
 */
public final class CallTable {
  /** A server that takes this long for an HTTP request delays its response on purpose. */
  public static final long LONG_POLL_NANOS = Duration.ofSeconds(5).toNanos();

  private static final int MOST_NAMES = 512;

  /** The first segment is usually chosen by a programmer, as the name of a table is. */
  private static final int MOST_FIRST_SEGMENTS = 48;

  private static final int MOST_SEGMENTS = 12;

  private static final int MOST_DETAILS = 64;
  private static final int MOST_START_NAMES = 4096;

  /**
   * The requests of one name.
   *
   * @param tables the SQL tables to which they wrote
   * @param unreadable for opaque requests, the protocol with which their connection began, if any
   * @param alwaysFollowsWrite whether each came after a write of its transaction
   * @param first the {@link System#nanoTime} of the first one
   */
  public record Row(
      Role role,
      boolean hasResponse,
      long count,
      List<String> tables,
      String unreadable,
      boolean alwaysFollowsWrite,
      long first) {
    Row plus(Row other) {
      return new Row(
          role.compareTo(other.role) < 0 ? other.role : role,
          hasResponse || other.hasResponse,
          count + other.count,
          union(tables, other.tables),
          unreadable.isEmpty() ? other.unreadable : unreadable,
          alwaysFollowsWrite && other.alwaysFollowsWrite,
          first);
    }

    private static List<String> union(List<String> some, List<String> others) {
      return some.containsAll(others)
          ? some
          : Stream.concat(some.stream(), others.stream()).distinct().limit(MOST_DETAILS).toList();
    }

    private Row withResponse() {
      return new Row(role, true, count, tables, unreadable, alwaysFollowsWrite, first);
    }
  }

  private final Map<String, Row> rows = new LinkedHashMap<>();
  private final Map<String, Row> beforeLoad = new LinkedHashMap<>();

  /** The queries of tables that preceded the load. Each restart sends them again. */
  private final Set<String> ofStart = new HashSet<>();

  private boolean hasLoad;

  /** How clients wait for the requests whose latest instance was a long poll, by signature. */
  private final Map<String, Wait> longPolls = new HashMap<>();

  private final Map<String, Long> promptResponses = new HashMap<>();
  private boolean hasBlockingCalls;

  /** By name, how many more responses began after the end of the client's stream than before. */
  private final Map<String, Long> halfCloses = new HashMap<>();

  /** Counts a request. */
  public void add(Call call) {
    add(call, "");
  }

  /** Counts a request of a connection that began in a known protocol. */
  public void add(Call call, String protocol) {
    hasBlockingCalls |= call.waiting() == Wait.BLOCKING && call.role() != Role.HANDSHAKE;
    boolean hasResponse = call.waiting() != Wait.NONE && call.waiting() != Wait.UNKNOWN;
    String name = nameOf(call);
    var row =
        new Row(
            name.equals(Call.ANY) ? Role.OPAQUE : call.role(),
            hasResponse,
            1,
            call.tables(),
            call.role() == Role.OPAQUE ? protocol : "",
            !call.previousWrite().isEmpty(),
            System.nanoTime());
    if (!hasLoad && ofStart.size() < MOST_START_NAMES && namesTable(call)) {
      ofStart.add(call.name());
    }
    if (rows.merge(name, row, Row::plus).count == 1) {
      collapse(name, call.verb().length() + 1);
    }
  }

  /** Ends the start, unless it has ended before. */
  public void beginLoad() {
    if (!hasLoad) {
      hasLoad = true;
      beforeLoad.putAll(rows);
      rows.clear();
    }
  }

  /** Unlike a key or a path, the subject of an SQL statement is never free text. */
  private static boolean namesTable(Call call) {
    return call.waiting() == Wait.EXCLUSIVE
        && endOfSegment(call.subject(), 0) == call.subject().length();
  }

  private boolean isOfStart(String name) {
    return hasLoad && ofStart.contains(name);
  }

  private Stream<String> limitedNames() {
    return rows.keySet().stream().filter(name -> !isOfStart(name));
  }

  /** Records a response, which an unknown protocol need not have. */
  public void responded(Call call) {
    if (call.waiting() == Wait.UNKNOWN) {
      rows.computeIfPresent(call.name(), (name, row) -> row.withResponse());
    }
  }

  /** Records the beginning of the response to a request, which may be unknown. */
  public void responseBegan(Optional<Call> call, boolean hasClientEnded) {
    halfCloses.merge(call.map(this::nameOf).orElse(Call.ANY), hasClientEnded ? 1L : -1L, Long::sum);
  }

  /** Returns whether clients usually end their stream while they wait for such a request. */
  public boolean isHalfClosed(Optional<Call> call) {
    return halfCloses.getOrDefault(call.map(this::nameOf).orElse(Call.ANY), 0L) > 0;
  }

  /** Records that the server has kept an HTTP request from one time to another, in nanoseconds. */
  public void served(Call call, long sent, long now) {
    String signature = signature(call);
    if (now - sent < LONG_POLL_NANOS) {
      longPolls.remove(signature);
      if (promptResponses.size() > MOST_NAMES) {
        promptResponses.clear();
      }
      promptResponses.put(signature, now);
    } else if (call.mayHang()) {
      boolean wasOvertaken = promptResponses.getOrDefault(signature, sent) - sent > 0;
      longPolls.put(signature, wasOvertaken ? Wait.UNKNOWN : Wait.BLOCKING);
    }
  }

  /**
   * Returns how a client waits for a request. The wait is blocking if the latest request with the
   * same name and query parameters was a long poll. It is unknown if other such requests got prompt
   * responses during that poll, because the proxy cannot tell the two kinds apart.
   */
  public Wait waitOf(Call call) {
    return longPolls.getOrDefault(signature(call), call.waiting());
  }

  private String signature(Call call) {
    return nameOf(call) + call.parameters();
  }

  /** Returns the name under which a request is counted. */
  public String nameOf(Call call) {
    String name = call.name();
    if (rows.containsKey(name) || isOfStart(name)) {
      return name;
    }
    for (int at = call.verb().length() + 1; at <= name.length(); at = endOfSegment(name, at) + 1) {
      String collapsed = name.substring(0, at) + Call.REST;
      if (rows.containsKey(collapsed)) {
        return collapsed;
      }
    }
    return limitedNames().count() < MOST_NAMES ? name : Call.ANY;
  }

  private static int endOfSegment(String name, int from) {
    int at = from;
    while (at < name.length() && !Subjects.isSeparator(name.charAt(at))) {
      at++;
    }
    return at;
  }

  private void collapse(String name, int subject) {
    for (int at = subject; at < name.length(); at = endOfSegment(name, at) + 1) {
      String prefix = name.substring(0, at);
      long segments =
          limitedNames()
              .filter(one -> one.startsWith(prefix))
              .map(one -> one.substring(0, endOfSegment(one, prefix.length())))
              .distinct()
              .count();
      if (segments > (at == subject ? MOST_FIRST_SEGMENTS : MOST_SEGMENTS)) {
        var before = new LinkedHashMap<>(rows);
        rows.clear();
        before.forEach((one, row) ->
            rows.merge(
                one.startsWith(prefix) && !isOfStart(one) ? prefix + Call.REST : one,
                row,
                Row::plus));
        return;
      }
    }
  }

  /** Returns whether a pooled connection may be used for a request that blocks on purpose. */
  public boolean hasBlockingCalls() {
    return hasBlockingCalls;
  }

  /** Returns a copy of the rows, with those of the start. */
  public Map<String, Row> rows() {
    var all = new LinkedHashMap<>(beforeLoad);
    rows.forEach((name, row) -> all.merge(name, row, Row::plus));
    return all;
  }
}
