package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.cluster.testnode.TestNodeMain;
import java.util.ArrayList;

/** Commands that run the test node program as a child process. */
final class TestNodes {

  private TestNodes() {}

  static JavaCommand command() {
    return ignoringStdin()
        .arguments(place -> {
          var arguments = new ArrayList<>(TestNodeCommand.arguments(place));
          arguments.add("--until-stdin-ends");
          return arguments;
        });
  }

  /** Returns a command for a node that keeps running when its parent exits. */
  static JavaCommand ignoringStdin() {
    return JavaCommand.of(TestNodeMain.class).arguments(TestNodeCommand::arguments);
  }
}
