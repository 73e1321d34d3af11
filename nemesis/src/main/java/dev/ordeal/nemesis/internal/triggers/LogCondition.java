package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.Selector;
import dev.ordeal.results.internal.secrets.Secrets;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * The condition that a node logs a matching line.
 *
 * @param words the condition as plan text
 * @param nodes the targets whose logs are followed
 * @param pattern the pattern to find in a line
 */
public record LogCondition(String words, String nodes, Pattern pattern, Selector selector)
    implements Condition {
  private static final int LINE_LENGTH = 200;

  @Override
  public void requireSupport(Cluster cluster) {
    Capabilities.require(
        cluster, Logs.class, "follow logs, which this trigger requires: when " + words);
  }

  @Override
  public void watch(Cluster cluster, Watch watch) {
    var logs = cluster.capability(Logs.class).orElseThrow();
    for (Node node : selector.nodes(nodes, cluster, new SplittableRandom(0))) {
      watch.closes(logs.follow(node, line -> read(line, node, watch))::close);
    }
  }

  private void read(String line, Node node, Watch watch) {
    if (pattern.matcher(line).find()) {
      watch.saw(node, brief(Secrets.redact(line)));
    }
  }

  private static String brief(String line) {
    return line.length() <= LINE_LENGTH ? line : line.substring(0, LINE_LENGTH) + " ...";
  }
}
