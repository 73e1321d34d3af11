package dev.ordeal.harness.cluster.testnode;

import com.google.gson.Gson;
import dev.ordeal.harness.client.ErrorCodes;
import dev.ordeal.harness.cluster.NodePlace;
import java.util.List;
import java.util.stream.Stream;

/** Builds the command line of {@link TestNodeMain}. */
public final class TestNodeCommand {

  private TestNodeCommand() {}

  /** Returns the arguments that give a node its name, address, peers and data folder. */
  public static List<String> arguments(NodePlace place) {
    return List.of(
        "--name",
        place.name(),
        "--listen",
        place.listen().toString(),
        "--peers",
        place.peersText(),
        "--data",
        place.data());
  }

  /** Returns the name of the main class followed by {@link #arguments}. */
  public static List<String> withClass(NodePlace place) {
    return Stream.concat(Stream.of(TestNodeMain.class.getName()), arguments(place).stream())
        .toList();
  }

  /** Returns a class from each jar or folder that the program needs. */
  public static Class<?>[] classes() {
    return new Class<?>[] {TestNodeMain.class, TestNode.class, ErrorCodes.class, Gson.class};
  }
}
