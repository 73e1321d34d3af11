package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.PointTable;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.Episode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names an episode of faults, and writes the plan that repeats it alone. */
record EpisodeText(FaultTimeline timeline) {
  static final int WIDTH = 200;

  /** More faults at once are no explanation. A step of the default plan has up to four. */
  private static final int MOST_FAULTS = 4;

  private static final String UNDER_LOAD = "when 20 ok *: ";

  /** Returns the line of a suspect, unless it consists of too many faults. */
  Optional<String> line(Episode episode, List<Episode> later) {
    if (episode.step().isEmpty() && names(episode).size() > MOST_FAULTS) {
      return Optional.empty();
    }
    String nodes = String.join(", ", episode.first().targets().nodes());
    return Optional.of(
        name(episode)
            + (episode.isAtPoint() ? ", on " + ValueText.escape(nodes, WIDTH) : ",")
            + " at "
            + OpLines.seconds(episode.began()).strip()
            + alternatives(episode, later));
  }

  /** Names the next fault, which is to blame if the system works on an operation for long. */
  private String alternatives(Episode episode, List<Episode> later) {
    var others = later.stream().map(this::name).filter(one -> !one.equals(name(episode))).toList();
    if (others.isEmpty()) {
      return "";
    }
    int hidden = others.size() - 1;
    String more = ", and " + hidden + (hidden == 1 ? " later fault" : " later faults");
    return "; less likely: " + others.get(0) + (hidden == 0 ? "" : more);
  }

  private String name(Episode episode) {
    var step = episode.step().map(RunEvent.Step::name).filter(name -> !name.isEmpty());
    return ValueText.escape(step.orElseGet(() -> String.join(" with ", names(episode))), WIDTH);
  }

  private List<String> names(Episode episode) {
    return episode.faults().stream().map(this::name).distinct().toList();
  }

  private String name(AppliedFault fault) {
    return fault.point().map(at -> PointText.noun(fault) + " " + at).orElseGet(() -> words(fault));
  }

  /** Returns whether a fault is part of an episode, repeats it, or only leads to its point. */
  boolean belongsTo(AppliedFault fault, Episode episode) {
    AppliedFault first = episode.first();
    boolean isRestart =
        episode.isAtPoint()
            && fault.point().isEmpty()
            && fault.kind().equals(first.kind())
            && fault.targets().equals(first.targets())
            && fault.overlaps(episode.began(), episode.began());
    return isRestart || names(episode).contains(name(fault));
  }

  /** Returns the plan text of a fault, with the nodes that it hit in place of its targets. */
  private String words(AppliedFault fault) {
    var input = fault.request().parameters();
    String nodes = String.join(",", fault.targets().nodes());
    String text = fault.id().text();
    if (text.startsWith(fault.kind() + " ") && !text.matches(".*\\bit\\b.*")) {
      String targets = " " + Pattern.quote(String.valueOf(input.get("targets"))) + "(?= |$)";
      return nodes.isEmpty()
          ? text
          : text.replaceFirst(targets, Matcher.quoteReplacement(" " + nodes));
    }
    // The id of a step of a timeline has only the kind.
    String values =
        input.entrySet().stream()
            .filter(one -> !List.of("targets", "shape", "exempt").contains(one.getKey()))
            .map(one -> " " + one.getKey() + "=" + quoted(one.getValue()))
            .collect(Collectors.joining());
    String aim = input.containsKey("shape") ? quoted(String.valueOf(input.get("shape"))) : nodes;
    return fault.kind() + (aim.isEmpty() ? "" : " " + aim) + values;
  }

  private static String quoted(String value) {
    return value.matches("[\\w.>|+-]+")
        ? value
        : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns the text of a plan with only this episode, unless it has several unplanned faults. */
  Optional<String> plan(Episode episode) {
    AppliedFault fault = episode.first();
    if (episode.step().isPresent()) {
      return episode.step().get().plan();
    } else if (episode.isAtPoint()) {
      return Optional.of(UNDER_LOAD + atPoint(fault));
    } else if (episode.faults().size() > 1 || !fault.healing().happened()) {
      return Optional.empty();
    }
    long tenths = Duration.ofNanos(fault.healing().time() - fault.began().time()).toMillis() / 100;
    return Optional.of(
        "%s%s, once for %d ms".formatted(UNDER_LOAD, words(fault), 100 * Math.max(1, tenths)));
  }

  private String atPoint(AppliedFault fault) {
    String point = fault.point().orElse("");
    String triggered = "when all reaches \"%s\": %s it".formatted(point, fault.kind());
    boolean isAtStart =
        PointTable.of(timeline).stream()
            .flatMap(table -> table.rows().stream())
            .anyMatch(row -> row.found().isAtStart() && row.found().point().equals(point));
    if (isAtStart) {
      return "timeline [ at 0 s, %s, for 1 s at 0 s: %s %s, for 100 ms ]"
          .formatted(triggered, fault.kind(), String.join(",", fault.targets().nodes()));
    }
    boolean isDelay = fault.kind().equals("delay-call");
    return triggered + ", once for " + (isDelay ? PointTable.DELAY.toSeconds() : 1) + " s";
  }
}
