package dev.ordeal.results.report.internal.page;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.internal.contents.DiagnosisFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Determines the role of each node over time, such as leader or primary, for the HTML report. Roles
 * come from log lines ({@code leads}, {@code no longer leads}, or a line that ends in {@code role
 * primary}) from polls of a declared leader, and from responses to clients ({@code {node n1 leader
 * n1}} or {@code {node n1 role primary}}). An empty string means no role.
 */
final class PageRoles {
  private static final Pattern ROLE_LINE =
      Pattern.compile("(?:.*\\s)?role ([\\p{L}\\p{N}_-]{1,20})");
  private static final String LEADER = "leader";

  /** The roles of each node, by time. */
  private final Map<String, TreeMap<Long, String>> known = new LinkedHashMap<>();

  private final List<String> nodes;

  PageRoles(List<String> nodes) {
    this.nodes = nodes;
  }

  /** Records the role in a log line, if it has one. */
  void readLogLine(String node, long nanos, String text) {
    if (text.equals("leads")) {
      put(node, nanos, LEADER);
    } else if (text.equals("no longer leads")) {
      put(node, nanos, "");
    } else if (text.contains("role ")) {
      var role = ROLE_LINE.matcher(text);
      if (role.matches()) {
        put(node, nanos, role.group(1));
      }
    }
  }

  private void put(String node, long nanos, String role) {
    if (nodes.contains(node)) {
      known.computeIfAbsent(node, any -> new TreeMap<>()).put(nanos, role);
    }
  }

  /** Records the roles in all results of those functions whose first result contains a role. */
  void readResults(History history) {
    var reportsLeader = new HashMap<String, Boolean>();
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) != Type.OK || history.process(at) == Op.NEMESIS) {
        continue;
      }
      int end = at;
      if (reportsLeader.computeIfAbsent(
          history.f(at), any -> role(history.value(end)).isPresent())) {
        role(history.value(at)).ifPresent(role -> put(role[0], history.time(end), role[1]));
      }
    }
  }

  /** Records the leaders that the harness has polled, for the nodes without other roles. */
  void readPolls(Path run) {
    var others = nodes.stream().filter(node -> !known.containsKey(node)).toList();
    try (var lines = Files.lines(run.resolve(DiagnosisFiles.LEADERS))) {
      lines
          .map(line -> List.of(line.split(" ")))
          .filter(words -> words.get(0).matches("\\d{1,18}"))
          .forEach(words -> {
            var leaders = words.subList(1, words.size());
            long nanos = Long.parseLong(words.get(0));
            others.forEach(node -> put(node, nanos, leaders.contains(node) ? LEADER : ""));
          });
    } catch (IOException | UncheckedIOException absent) {
      // Most runs have no such file.
    }
  }

  /** Returns the node and the role in a result. */
  private static Optional<String[]> role(@Nullable Object result) {
    if (!(result instanceof Map<?, ?> map && map.get("node") instanceof String node)) {
      return Optional.empty();
    }
    if (map.get("role") instanceof String role) {
      return Optional.of(new String[] {node, role});
    }
    return map.containsKey(LEADER)
        ? Optional.of(new String[] {node, node.equals(map.get(LEADER)) ? LEADER : ""})
        : Optional.empty();
  }

  /** Returns the role changes of each node as pairs of time and new role. */
  Map<String, List<List<Object>>> plain() {
    var data = new LinkedHashMap<String, List<List<Object>>>();
    known.forEach((node, roles) -> {
      var changes = new ArrayList<List<Object>>();
      String last = "";
      for (var one : roles.entrySet()) {
        if (!one.getValue().equals(last)) {
          last = one.getValue();
          changes.add(List.of(PageOps.micros(one.getKey()), last));
        }
      }
      data.put(node, changes);
    });
    return data;
  }
}
