package dev.ordeal.testing;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A part of the tests of the level {@code ci}, which can be selected alone. A further tag names
 * what a test needs, and one without such a tag is only slow.
 */
enum TestGroup {
  /** Tests on a Docker swarm of two engines. */
  SWARM,
  /** Nodes on three SSH hosts. */
  HOSTS,
  /** Disk faults on a FUSE file system. */
  FUSE,
  /** The container backend's own tests. */
  ENGINE,
  /** HTML reports in Chromium. */
  BROWSER,
  /** Trials of third-party servers. */
  SERVERS,
  /** Tests that need only time. */
  SLOW;

  /** Parses {@code all} or a comma-separated list of tags, which may be empty. */
  static Set<TestGroup> parse(String tags) {
    if (tags.strip().equals("all")) {
      return EnumSet.allOf(TestGroup.class);
    }
    var groups = EnumSet.noneOf(TestGroup.class);
    for (String tag : tags.split(",", -1)) {
      if (!tag.isBlank()) {
        groups.add(tagged(tag.strip()));
      }
    }
    return groups;
  }

  /** Returns the groups of a test with these tags; none unless it has the tag {@code ci}. */
  static List<TestGroup> of(Set<String> tags) {
    if (!tags.contains("ci")) {
      return List.of();
    }
    var needs = Arrays.stream(values()).filter(group -> tags.contains(group.tag())).toList();
    return needs.isEmpty() ? List.of(SLOW) : needs;
  }

  private static TestGroup tagged(String tag) {
    for (TestGroup group : values()) {
      if (group.tag().equals(tag)) {
        return group;
      }
    }
    var known = Arrays.stream(values()).map(TestGroup::tag).toList();
    throw new IllegalArgumentException(
        "unknown test group '" + tag + "': set -Dtests.groups to all, or to some of " + known);
  }

  String tag() {
    return name().toLowerCase(Locale.ROOT);
  }
}
