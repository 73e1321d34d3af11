package dev.ordeal.harness.internal.diagnosis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import dev.ordeal.results.internal.contents.DiagnosisFiles;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.results.run.internal.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Writes the {@link DiagnosisFiles} of one run. It writes nothing for a run that is not stored, or
 * whose cluster can read neither the logs nor the threads of its nodes.
 */
public final class Diagnostics implements AutoCloseable {
  private static final Duration LISTING = Duration.ofSeconds(2);

  /** The threads that the JDK ends when they are idle, and those that have no name. */
  private static final Pattern TRANSIENT =
      Pattern.compile(
          "java$|C[12] Compiler|process reaper|Keep-Alive|ForkJoinPool|HttpClient-|pool-\\d");

  private final JvmThreads.Finder jvms;
  private final List<String> nodes;
  private final Optional<Path> directory;
  private final Optional<LogIndex> index;
  private final Map<String, List<String>> atStart = new ConcurrentHashMap<>();

  private volatile Optional<Dumps> kept = Optional.empty();

  /**
   * The threads of the JVM nodes at one moment.
   *
   * @param ended the threads of each node that no longer exist, as plain data
   */
  public record Dumps(Map<String, String> texts, Map<String, Object> ended, List<String> problems) {
    /** Returns the threads of a node, if they are known. */
    public Optional<BlockedThreads> blocked(String node) {
      return Optional.ofNullable(texts.get(node)).flatMap(BlockedThreads::in);
    }
  }

  private Diagnostics(JvmThreads.Finder jvms, List<String> nodes, Optional<Path> directory) {
    this.jvms = jvms;
    this.nodes = nodes;
    this.directory = directory;
    this.index = directory.map(folder -> LogIndex.start(folder, nodes));
  }

  /** Notes the names of the nodes' threads, without disturbing them, and starts to index logs. */
  public static Diagnostics begin(Cluster cluster, Optional<Path> directory) {
    Optional<JvmThreads.Finder> jvms = cluster.capability(JvmThreads.Finder.class);
    if (jvms.isEmpty()) {
      return new Diagnostics(node -> Optional.empty(), List.of(), Optional.empty());
    }
    var nodes = cluster.nodes().stream().map(Node::name).toList();
    var begun = new Diagnostics(jvms.get(), nodes, directory);
    if (directory.isPresent()) {
      begun.onEachJvm(LISTING, (node, jvm) -> begun.atStart.put(node, jvm.names()));
    }
    return begun;
  }

  /** Dumps the threads of each JVM node, without storing them. */
  public Dumps takeDumps() {
    var texts = new ConcurrentHashMap<String, String>();
    var found = new ConcurrentHashMap<String, Object>();
    List<String> problems =
        onEachJvm(
            JvmThreads.DUMPING.plus(LISTING),
            (node, jvm) -> {
              found.put(node, Map.of(DiagnosisFiles.ENDED, ended(node, jvm)));
              texts.put(node, Secrets.redact(jvm.dump().take()));
            });
    return new Dumps(texts, found, problems);
  }

  /** Makes {@link #dumpThreads} store the first such dumps, from before the system was freed. */
  public void keep(Dumps dumps) {
    kept = Optional.of(kept.orElse(dumps));
  }

  /**
   * Stores a thread dump of each JVM node of a stuck system. The cluster must still be open.
   *
   * @return the problems that prevented a dump
   */
  public List<String> dumpThreads() {
    if (directory.isEmpty()) {
      return List.of();
    }
    Dumps dumps = kept.orElseGet(this::takeDumps);
    var problems = new ArrayList<>(dumps.problems);
    try {
      for (var dump : dumps.texts.entrySet()) {
        Files.writeString(
            directory.get().resolve(dump.getKey() + DiagnosisFiles.DUMP), dump.getValue());
      }
      Files.writeString(
          directory.get().resolve(DiagnosisFiles.THREADS), Json.print(new TreeMap<>(dumps.ended)));
    } catch (IOException unwritable) {
      problems.add(unwritable.toString());
    }
    return problems.isEmpty()
        ? List.of()
        : List.of("thread dumps are missing: " + String.join("; ", problems));
  }

  /** Names that differ only in numbers count as one, because pools replace their threads. */
  private List<String> ended(String node, JvmThreads jvm) {
    var seen = new HashSet<String>();
    jvm.names().forEach(name -> seen.add(pool(name)));
    return atStart.getOrDefault(node, List.of()).stream()
        .filter(name -> !TRANSIENT.matcher(name).lookingAt() && seen.add(pool(name)))
        .toList();
  }

  private static String pool(String thread) {
    return thread.replaceAll("[\\d\\W]", "");
  }

  private interface Work {
    void on(String node, JvmThreads jvm) throws IOException;
  }

  /** Works on all nodes at once, abandons those that exceed the limit, and returns the failures. */
  private List<String> onEachJvm(Duration limit, Work work) {
    long deadline = System.nanoTime() + limit.toNanos();
    var tasks = nodes.stream().map(node -> start(node, work)).toList();
    var failures = new ArrayList<String>();
    for (int i = 0; i < tasks.size(); i++) {
      try {
        Waiting.get(tasks.get(i), deadline - System.nanoTime());
      } catch (ExecutionException failure) {
        failures.add(nodes.get(i) + ": " + failure.getCause());
      } catch (TimeoutException late) {
        failures.add(nodes.get(i) + ": no response within " + limit.toSeconds() + " s");
      }
    }
    return failures;
  }

  private FutureTask<Boolean> start(String node, Work work) {
    var task =
        new FutureTask<Boolean>(() -> {
          Optional<JvmThreads> jvm = jvms.of(node);
          if (jvm.isPresent()) {
            work.on(node, jvm.get());
          }
          return true;
        });
    Daemons.start("ordeal-threads-" + node, task);
    return task;
  }

  /** Stores the index of the logs. Call this before the verdict is rendered. Idempotent. */
  @Override
  public void close() {
    index.ifPresent(LogIndex::store);
  }
}
