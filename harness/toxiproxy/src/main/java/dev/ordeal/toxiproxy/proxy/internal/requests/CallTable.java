package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts the requests of one proxy by name. If too many names differ first in the same segment,
 * that segment is free text, and they collapse into one name, such as {@code GET /users/X}.
 */
public final class CallTable {
  /** A server that takes this long for an HTTP request delays its response on purpose. */
  public static final long LONG_POLL_NANOS = Duration.ofSeconds(5).toNanos();

  private static final int MOST_NAMES = 512;

  /** The first segment is usually chosen by a programmer, as the name of a table is. */
  private static final int MOST_FIRST_SEGMENTS = 48;

  private static final int MOST_SEGMENTS = 12;

  private static final int MOST_TABLES = 64;

  /**
   * The requests of one name.
   *
   * @param tables the SQL tables to which they wrote
   * @param unreadable for opaque requests, the protocol with which their connection began, if any
   */
  public record Row(
      Role role, boolean hasResponse, long count, List<String> tables, String unreadable) {
    Row plus(Row other) {
      return new Row(
          role.compareTo(other.role) < 0 ? other.role : role,
          hasResponse || other.hasResponse,
          count + other.count,
          tables.containsAll(other.tables)
              ? tables
              : Stream.concat(tables.stream(), other.tables.stream())
                  .distinct()
                  .limit(MOST_TABLES)
                  .toList(),
          unreadable.isEmpty() ? other.unreadable : unreadable);
    }
  }

  private final Map<String, Row> rows = new LinkedHashMap<>();

  /** How clients wait for the requests whose latest instance was a long poll, by signature. */
  private final Map<String, Wait> longPolls = new HashMap<>();

  private final Map<String, Long> promptResponses = new HashMap<>();
  private boolean hasBlockingCalls;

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
            call.role() == Role.OPAQUE ? protocol : "");
    if (rows.merge(name, row, Row::plus).count == 1) {
      collapse(name, call.verb().length() + 1);
    }
  }

  /** Records a response, which an unknown protocol need not have. */
  public void responded(Call call) {
    if (call.waiting() == Wait.UNKNOWN) {
      rows.computeIfPresent(
          call.name(),
          (name, row) -> new Row(row.role, true, row.count, row.tables, row.unreadable));
    }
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
    if (rows.containsKey(name)) {
      return name;
    }
    for (int at = call.verb().length() + 1; at <= name.length(); at = endOfSegment(name, at) + 1) {
      String collapsed = name.substring(0, at) + Call.REST;
      if (rows.containsKey(collapsed)) {
        return collapsed;
      }
    }
    return rows.size() < MOST_NAMES ? name : Call.ANY;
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
          rows.keySet().stream()
              .filter(one -> one.startsWith(prefix))
              .map(one -> one.substring(0, endOfSegment(one, prefix.length())))
              .distinct()
              .count();
      if (segments > (at == subject ? MOST_FIRST_SEGMENTS : MOST_SEGMENTS)) {
        var before = rows();
        rows.clear();
        before.forEach(
            (one, row) ->
                rows.merge(one.startsWith(prefix) ? prefix + Call.REST : one, row, Row::plus));
        return;
      }
    }
  }

  /** Returns whether a pooled connection may be used for a request that blocks on purpose. */
  public boolean hasBlockingCalls() {
    return hasBlockingCalls;
  }

  /** Returns a copy of the rows, in the order in which their names first occurred. */
  public Map<String, Row> rows() {
    return new LinkedHashMap<>(rows);
  }
}
