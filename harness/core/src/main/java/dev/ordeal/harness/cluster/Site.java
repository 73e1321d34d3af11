package dev.ordeal.harness.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The seed and the folders with which a {@link Backend} opens a cluster.
 *
 * @param seed the seed of the trial, for the random choices of simulated networks and proxies
 * @param logs an existing folder for one log file per node, such as {@code n1.log}
 * @param data an existing folder for the nodes' durable data; deleted when the cluster closes
 * @param wanted the capabilities that the plan needs, and that a backend offers only on demand
 * @param hooks the objects, by their type, with which Ordeal takes part in opening the cluster
 */
public record Site(
    long seed, Path logs, Path data, Set<Class<?>> wanted, Map<Class<?>, Object> hooks) {
  private static final Path NOWHERE =
      Path.of(System.getProperty("java.io.tmpdir"), "ordeal-site-without-files");

  /** Creates a site that wants no further capabilities. */
  public Site(long seed, Path logs, Path data) {
    this(seed, logs, data, Set.of(), Map.of());
  }

  /** Returns a copy that also wants these capabilities. */
  public Site wanting(Set<Class<?>> more) {
    var all = new HashSet<>(wanted);
    all.addAll(more);
    return new Site(seed, logs, data, Set.copyOf(all), hooks);
  }

  /** Returns a copy that also has this hook. */
  public <T> Site with(Class<T> type, T hook) {
    var all = new HashMap<>(hooks);
    all.put(type, hook);
    return new Site(seed, logs, data, wanted, Map.copyOf(all));
  }

  /** Returns the hook of a type, if the site has one. */
  public <T> Optional<T> hook(Class<T> type) {
    return Optional.ofNullable(type.cast(hooks.get(type)));
  }

  /** Returns a site whose folders do not exist, for a simulation that must write no files. */
  public static Site withoutFiles(long seed) {
    return new Site(seed, NOWHERE, NOWHERE);
  }

  /** Returns whether the folders of this site may be used. */
  public boolean hasFiles() {
    return !logs.equals(NOWHERE);
  }
}
