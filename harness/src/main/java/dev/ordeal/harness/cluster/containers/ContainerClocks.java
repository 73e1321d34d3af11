package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.internal.clock.Faketime;
import dev.ordeal.harness.internal.clock.FileClocks;
import dev.ordeal.harness.internal.clock.NodeClockReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.testcontainers.containers.GenericContainer;

/**
 * The clocks of containers: libfaketime of this machine, and the file that it reads, in a folder
 * that is mounted into each.
 */
final class ContainerClocks extends FileClocks {
  private static final String MOUNTED = "/ordeal-clock";
  private static final String LIBRARY = "libfaketime.so";

  private final Function<Node, NodeContainer> containers;

  ContainerClocks(
      Path folder,
      Collection<String> names,
      Function<Node, NodeContainer> containers,
      Function<Node, HostPort> homes,
      Question question) {
    super(folder, names, homes, question, Optional.empty());
    this.containers = containers;
  }

  /** Before it is created. */
  void mountInto(GenericContainer<?> container, String name) {
    var folder = folder(name);
    try {
      Files.copy(library(), folder.resolve(LIBRARY), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot copy " + library() + " for " + name, failure);
    }
    Faketime.environment(MOUNTED + "/" + LIBRARY, MOUNTED + "/" + FILE).forEach(container::addEnv);
    SharedFolder.readOnly(folder, MOUNTED).into(container);
  }

  @Override
  protected String procFolders(Node node) {
    return "/proc/[0-9]*";
  }

  @Override
  protected Optional<String> run(Node node, List<String> command) {
    return containers.apply(node).ask(command.toArray(String[]::new));
  }

  @Override
  protected List<Long> pids(Node node) {
    return containers.apply(node).localPids();
  }

  @Override
  protected Optional<Reading> readByHelper(Node node) {
    return NodeClockReader.ofHelper(command -> containers.apply(node).ask(command), 1);
  }
}
