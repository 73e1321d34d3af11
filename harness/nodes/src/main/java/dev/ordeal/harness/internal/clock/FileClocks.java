package dev.ordeal.harness.internal.clock;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Clock faults for real nodes that run under this machine's libfaketime. Each node reads its skew
 * from its own file.
 */
public abstract class FileClocks implements Clocks {
  /** The name of the clock file in a node's folder. */
  protected static final String FILE = "faketime";

  private final Path library = Faketime.library();
  private final Path folder;
  private final Function<Node, HostPort> homes;
  private final Question question;
  private final Optional<SharedState> shared;
  private final Map<String, ClockFile> files = new LinkedHashMap<>();

  /** A node runs the same program after a restart, so it is inspected once. */
  private final Map<String, Immunity> inspected = new ConcurrentHashMap<>();

  /**
   * Creates the clock files, all without skew.
   *
   * @param folder the parent of the nodes' folders; created if necessary
   * @param homes the address at which a node can be queried for its time
   * @param question the probe that the nodes respond to
   * @param shared libfaketime's state for all processes; empty if each node creates its own
   */
  protected FileClocks(
      Path folder,
      Collection<String> names,
      Function<Node, HostPort> homes,
      Question question,
      Optional<SharedState> shared) {
    this.shared = shared;
    this.folder = folder;
    this.homes = homes;
    this.question = question;
    for (String name : names) {
      try {
        Files.createDirectories(folder(name));
        for (Path opened : List.of(folder, folder(name))) {
          Files.setPosixFilePermissions(opened, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
      } catch (IOException failure) {
        throw new UncheckedIOException("cannot create a folder for the clock of " + name, failure);
      }
      files.put(name, new ClockFile(folder(name).resolve(FILE)));
    }
  }

  /** Returns the process ids of a node on this machine, starting with its first process. */
  protected abstract List<Long> pids(Node node);

  /** Reads the clock through a helper process, for a node that does not report its own time. */
  protected abstract Optional<Reading> readByHelper(Node node);

  /** Returns the node's folders in {@code /proc} as {@link #run} sees them; may be a glob. */
  protected abstract String procFolders(Node node);

  /** Runs a command where the node's processes are visible. Returns its output, if it succeeds. */
  protected abstract Optional<String> run(Node node, List<String> command);

  private Optional<Immunity> immunity(Node node) {
    if (!inspected.containsKey(node.name())) {
      run(node, Immunity.command(procFolders(node)))
          .flatMap(Immunity::parse)
          .ifPresent(found -> inspected.put(node.name(), found));
    }
    return Optional.ofNullable(inspected.get(node.name()));
  }

  @Override
  public final Optional<String> obstacle(Node node) {
    return immunity(node).flatMap(Immunity::reason).map(why -> "on " + node.name() + ", " + why);
  }

  /** Returns the path of libfaketime on this machine. */
  protected final Path library() {
    return library;
  }

  /** Returns the folder that contains a node's clock file. */
  protected final Path folder(String name) {
    return folder.resolve(name);
  }

  private ClockFile file(String name) {
    var file = files.get(name);
    if (file == null) {
      throw new IllegalArgumentException(
          name + " is not a node of this cluster: " + files.keySet());
    }
    return file;
  }

  /** To be called before the process of a node is started. */
  public final void starting(String name) {
    shared.ifPresent(state -> state.reset(name));
    file(name).startedAt(shared.map(SharedState::origin).orElseGet(Instant::now));
  }

  /** To be called when a node that was started is ready. */
  public final void started(Node node) {
    pids(node).stream()
        .findFirst()
        .filter(pid -> shared.isEmpty())
        .flatMap(ProcessHandle::of)
        .flatMap(process -> process.info().startInstant())
        .ifPresent(file(node.name())::startedAt);
    calibrate(node);
  }

  /**
   * Corrects the assumed start time of a process from its own clock. The start time is known only
   * to a few milliseconds, and a rate turns that error into an offset. Only the deviation beyond
   * the reading's uncertainty is corrected, because a reading on a busy machine could otherwise add
   * error.
   */
  private void calibrate(Node node) {
    var file = file(node.name());
    double rate = file.skews().rate();
    if (rate == 1) {
      return;
    }
    skew(node)
        .ifPresent(reading -> {
          long ahead = reading.skew().minus(file.expected(reading.at())).toNanos();
          long certain =
              Math.abs(ahead) - Math.round(reading.within().toNanos() * Math.max(1, rate));
          if (certain > 0) {
            file.correct(Duration.ofNanos(ahead > 0 ? certain : -certain));
          }
        });
  }

  @Override
  public final Skewed bump(Node node, Duration offset) {
    return file(node.name()).skews().bump(offset);
  }

  @Override
  public final Skewed rate(Node node, double rate) {
    var skewed = file(node.name()).skews().rate(rate, ClockFile.nanos(Instant.now()));
    calibrate(node);
    return skewed;
  }

  @Override
  public final void heal(Node node) {
    file(node.name()).skews().clear();
  }

  @Override
  public final Optional<Reading> skew(Node node) {
    // A helper's clock is evidence only if the server is known to read the same one.
    return NodeClockReader.read(
        question,
        homes.apply(node),
        () ->
            immunity(node)
                .filter(one -> one.reason().isEmpty())
                .flatMap(one -> readByHelper(node)));
  }
}
