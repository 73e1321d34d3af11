package dev.ordeal.results.report.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.run.internal.NodeLines.Line;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class ThreadDumpsTest {
  @Test
  void an_excerpt_keeps_only_the_first_line_of_a_dump_and_the_lines_of_the_node() {
    var kept = new ArrayList<String>();
    var excerpt = ThreadDumps.without((node, line) -> kept.add(line.text()));

    """
    started
    Full thread dump OpenJDK 64-Bit Server VM:

    "main" #1 prio=5 runnable
       java.lang.Thread.State: RUNNABLE
    elected a leader
    \tat my.Server.main(Server.java:7)
    JNI global refs: 6, weak refs: 0
    Heap
     garbage-first heap total 8192K
    stopped
    "quoted" by the node
    """
        .lines()
        .forEach(text -> excerpt.accept("n1", new Line(0, 0, text)));

    assertThat(kept)
        .containsExactly(
            "started",
            "Full thread dump OpenJDK 64-Bit Server VM:",
            "elected a leader",
            "stopped",
            "\"quoted\" by the node");
  }
}
