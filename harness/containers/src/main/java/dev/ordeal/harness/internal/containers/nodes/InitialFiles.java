package dev.ordeal.harness.internal.containers.nodes;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.internal.nodes.NodeSettings.Option;
import dev.ordeal.harness.internal.services.NodeData;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/** Gives the containers of a service their initial files, which any user of the image may write. */
final class InitialFiles {
  private static final int WRITABLE_FILE = 0100666;

  private final ServiceSpec spec;
  private final NodeData data;
  private final Set<String> inheriting = ConcurrentHashMap.newKeySet();
  private final Map<String, Map<String, String>> onDisks = new ConcurrentHashMap<>();

  InitialFiles(ServiceSpec spec, NodeData data) {
    this.spec = spec;
    this.data = data;
  }

  /** Runs the replacement of a node's container by one that inherits its data folder. */
  void keepDuring(String node, Runnable replacement) {
    inheriting.add(node);
    try {
      replacement.run();
    } finally {
      inheriting.remove(node);
    }
  }

  /** Adds the files, and some more, to a container that has not been created yet. */
  void addTo(GenericContainer<?> container, NodePlace place, Map<String, String> more) {
    var files = new HashMap<>(more);
    files.putAll(spec.initialFiles(place));
    data.withhold(place, files);
    String folder = place.data().replaceFirst("/*$", "/");
    var mounted = new HashMap<String, String>();
    files.forEach((name, text) -> {
      String path = name.startsWith("/") ? name : folder + name;
      boolean isData = path.startsWith(folder);
      if (isData && spec.nodes().has(Option.DISKS)) {
        mounted.put(path.substring(folder.length()), text);
      } else if (!isData || !inheriting.contains(place.name())) {
        container.withCopyToContainer(Transferable.of(text, WRITABLE_FILE), path);
      }
    });
    onDisks.put(place.name(), mounted);
  }

  /** Writes the files on a fault-injecting disk, which is erased without a new container. */
  void starting(String node) {
    onDisks
        .getOrDefault(node, Map.of())
        .forEach((name, text) -> {
          if (data.given(node).writeOnce(name, text)) {
            data.innerFolder(node).resolve(name).toFile().setWritable(true, false);
          }
        });
  }
}
