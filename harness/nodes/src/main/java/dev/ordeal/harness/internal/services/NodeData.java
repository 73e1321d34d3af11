package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.internal.Steps;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.disks.FuseDisks;
import dev.ordeal.harness.internal.nodes.DataFolders;
import dev.ordeal.harness.internal.nodes.KeptData;
import dev.ordeal.harness.internal.nodes.LocalDataFiles;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The data folders of a cluster's nodes, and the fault-injecting disks below some of them. */
public final class NodeData {
  private final Site site;
  private final List<String> onDisks;
  private final boolean isUsed;
  private final Set<Path> scratch = ConcurrentHashMap.newKeySet();
  private final Map<String, Path> folders = new ConcurrentSkipListMap<>();
  private final Map<String, Path> innerFolders = new ConcurrentHashMap<>();
  private final Map<String, GivenFiles> given = new ConcurrentHashMap<>();
  private final Set<List<String>> givenPaths = ConcurrentHashMap.newKeySet();
  private final KeptData kept;
  private volatile @Nullable FuseDisks disks;

  NodeData(Site site, Topology topology) {
    this.site = site;
    this.kept = new KeptData(site.logs());
    this.onDisks =
        topology.nodes().stream()
            .filter(node -> topology.of(node).nodes().has(NodeSettings.Option.DISKS))
            .toList();
    this.isUsed = topology.services().stream().anyMatch(ServiceSpec::isStarted);
  }

  /**
   * Mounts the fault-injecting disks, if any node needs one.
   *
   * @param kill ends the nodes that lose power
   */
  void open(Consumer<? super Collection<Node>> kill) {
    if (isUsed) {
      AbandonedData.entrust(site.data());
    }
    if (!onDisks.isEmpty()) {
      disks = FuseDisks.open(site.data(), onDisks, kill);
    }
  }

  /** Returns the data folder of a node, which is created if necessary. */
  public Path folder(String node) {
    boolean isBesideDisks = !onDisks.isEmpty() && !onDisks.contains(node);
    Path folder = created((isBesideDisks ? scratch("plain-data") : site.data()).resolve(node));
    folders.put(node, folder);
    return folder;
  }

  /** Notes that the folder which a node sees as its data folder lies below its own. */
  public void nest(String node, Path inner) {
    innerFolders.put(node, inner);
  }

  /**
   * Keeps the files that the test gives to a node, and their credentials, out of the run folder.
   *
   * @param files the contents, by their path in the data folder or in the node's container
   */
  public void withhold(NodePlace place, Map<String, String> files) {
    String prefix = place.data().replaceFirst("/*$", "/");
    files.forEach((name, text) -> {
      Secrets.rememberFile(name, text);
      String inside = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
      Path inner = innerFolders.get(place.name());
      if (inner != null && (name.startsWith(prefix) || !name.startsWith("/"))) {
        inside = folder(place.name()).relativize(inner.resolve(inside)).toString();
      }
      givenPaths.add(List.of(place.name(), inside.replaceFirst("^(\\./|/)+", "")));
      Path folder = folders.get(place.name());
      kept.exclude(
          folder == null ? Optional.empty() : Optional.of(Path.of(folder.toString(), inside)),
          text);
    });
  }

  /** Returns the writer of the test's files into a node's data folder. */
  public GivenFiles given(String node) {
    return given.computeIfAbsent(node, _ -> new GivenFiles(innerFolder(node)));
  }

  /** Returns the folder that a node sees as its data folder. */
  public Path innerFolder(String node) {
    return innerFolders.getOrDefault(node, folder(node));
  }

  /** Returns the capability that inspects and erases the data folders. */
  public Storage storage(Predicate<Node> alive) {
    return new DataFolders(node -> folder(node.name()), alive, node -> given(node.name()).reset());
  }

  /** Returns whether a path in a node's data folder is that of a file that was withheld. */
  public boolean isGiven(Node node, String file) {
    return givenPaths.contains(List.of(node.name(), file));
  }

  /** Returns the capability that reads and changes the files in the data folders. */
  public DataFiles files(Predicate<Node> alive) {
    return new LocalDataFiles(node -> folder(node.name()), this::copies, alive, this::isGiven);
  }

  /** Returns the folder for the saved copies of a node's files. */
  public Path copies(Node node) {
    return scratch("saved-files").resolve(node.name());
  }

  public KeptData kept() {
    return kept;
  }

  /** Creates a folder next to the data folders, which is deleted at the latest with this JVM. */
  public Path scratch(String name) {
    var folder = created(site.data().resolveSibling(name));
    if (scratch.add(folder)) {
      AbandonedData.entrust(folder);
    }
    return folder;
  }

  private static Path created(Path folder) {
    try {
      return Files.createDirectories(folder.toAbsolutePath());
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot create " + folder, failure);
    }
  }

  Optional<FuseDisks> disks() {
    return Optional.ofNullable(disks);
  }

  boolean haveDisksEnded() {
    return disks().map(FuseDisks::process).filter(server -> !server.isAlive()).isPresent();
  }

  /** Returns a clause for a failure if a node's output points to the disks, or an empty string. */
  String hint(String output) {
    return disks().map(mounted -> mounted.hint(output)).orElse("");
  }

  /** Unmounts the disks, if any, and deletes the data. The nodes must have ended. */
  void close() {
    try {
      Steps.runAll(List.of(() -> kept.close(folders), () -> disks().ifPresent(FuseDisks::close)));
    } finally {
      Stream.concat(Stream.of(site.data()), scratch.stream()).forEach(this::delete);
    }
  }

  private void delete(Path folder) {
    try {
      Folders.delete(folder);
      if (isUsed) {
        AbandonedData.release(folder);
      }
    } catch (IOException failure) {
      System.getLogger(NodeData.class.getName())
          .log(System.Logger.Level.WARNING, "cannot delete " + folder + ": " + failure);
    }
  }
}
