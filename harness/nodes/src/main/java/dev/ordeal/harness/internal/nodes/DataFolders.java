package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.internal.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Inspects and erases the data of nodes whose data folders are on this machine.
 *
 * @param folder returns the data folder of a node
 * @param alive tests whether a node is running
 * @param erased is called when the data of a node has been erased
 */
public record DataFolders(Function<Node, Path> folder, Predicate<Node> alive, Consumer<Node> erased)
    implements Storage {

  @Override
  public void erase(Node node) {
    if (alive.test(node)) {
      throw new IllegalStateException(node.name() + " is running: kill it before erasing its data");
    }
    try {
      Folders.empty(folder.apply(node));
      erased.accept(node);
      Folders.force(folder.apply(node));
    } catch (IOException failure) {
      throw new IllegalStateException("cannot erase " + node.name() + ": " + failure, failure);
    }
  }

  @Override
  public Optional<Boolean> hasData(Node node) {
    try (var files =
        Files.find(folder.apply(node), Integer.MAX_VALUE, (_, file) -> !file.isDirectory())) {
      return Optional.of(files.findAny().isPresent());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
