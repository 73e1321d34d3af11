package dev.ordeal.harness.trials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.internal.OwnerJvm;
import dev.ordeal.harness.internal.reaper.Ownership;
import dev.ordeal.harness.internal.reaper.ProcessIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a {@link TrialOwner} in a child JVM, and lists the processes, mounts and files that its
 * trial has on this machine.
 */
public final class RunningTrial implements AutoCloseable {
  /** The timeout for the trial to exit, and to be cleaned up. */
  public static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** The timeout for the trial to inject its faults. It may first send an image to each engine. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  private static final Path PROC = Path.of("/proc");
  private static final Path SHARED = Path.of("/dev/shm");
  private static final Pattern FAKETIME = Pattern.compile("faketime_[a-z]+_(\\d{1,10})");

  /** The depth of a run's files below the root of the store. */
  private static final int DEPTH = 3;

  /** An environment variable that marks all the trial's processes, except those in containers. */
  private static final String MARK = "ORDEAL_TEST_OF_KILLED_TRIALS";

  private final String mark = MARK + "=" + UUID.randomUUID();
  private final Path folder;
  private final Process owner;
  private final String label;
  private final Set<Long> seen = new TreeSet<>();

  /**
   * Starts the trial.
   *
   * @param backendName the backend, as {@link TrialOwner} names it
   */
  public RunningTrial(String backendName, Path folder) throws IOException {
    this.folder = folder;
    var builder =
        new ProcessBuilder(
                OwnerJvm.command(TrialOwner.class, backendName, folder.resolve("runs").toString()))
            .redirectErrorStream(true)
            .redirectOutput(log().toFile());
    builder.environment().put(MARK, mark.substring(MARK.length() + 1));
    owner = builder.start();
    var identity = ProcessIdentity.of(owner.toHandle());
    label = new Ownership(Ownership.ofThisJvm().machine(), identity).toString();
  }

  private Path log() {
    return folder.resolve("owner.log");
  }

  /** Returns the owner label of the trial's containers and networks. */
  public String label() {
    return label;
  }

  /** Waits until the trial's history shows that its faults have been injected. */
  public void awaitFaults() {
    await()
        .atMost(START_TIMEOUT)
        .failFast("the trial ended before its faults, see " + log(), () -> !owner.isAlive())
        .until(this::hasActiveFaults);
  }

  private boolean hasActiveFaults() throws IOException {
    // Record the PIDs now: some processes exit before the faults are injected.
    addProcesses(new TreeSet<>());
    for (Path journal : below(folder.resolve("runs"), "history.jsonl")) {
      if (!Files.isRegularFile(journal)) {
        continue; // The folder could not be searched yet.
      }
      for (String line : Files.readAllLines(journal)) {
        if (line.contains("\"" + TrialOwner.FAULTS_ACTIVE + "\"") && line.contains("\"info\"")) {
          return true;
        }
      }
    }
    return false;
  }

  private static List<Path> below(Path folder, String name) throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.find(folder, DEPTH, (file, any) -> file.endsWith(name))) {
      return files.toList();
    } catch (UncheckedIOException unreadable) {
      // An unreadable entry still exists: it is a mount whose server has died.
      return List.of(folder);
    }
  }

  /** Sends this signal to the trial's JVM, and waits for it to exit. */
  public void end(String signal) throws Exception {
    var pid = Long.toString(owner.pid());
    assertThat(new ProcessBuilder("kill", "-" + signal, pid).start().waitFor()).isZero();
    assertThat(owner.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        .as("it ends of " + signal)
        .isTrue();
  }

  /** Returns the trial's processes, mounts and files, other than the stored run. */
  public Set<String> traces() throws IOException {
    var traces = new TreeSet<String>();
    addProcesses(traces);
    try (Stream<String> mounts = Files.lines(Path.of("/proc/self/mounts"))) {
      mounts.filter(mount -> mount.contains(folder.toString())).forEach(traces::add);
    }
    try (Stream<Path> files = Files.list(SHARED)) {
      files.filter(this::isOfOurs).forEach(file -> traces.add("clock " + file));
    }
    for (String name : List.of("data", "clocks")) {
      below(folder.resolve("runs"), name).forEach(left -> traces.add("folder " + left));
    }
    return traces;
  }

  private void addProcesses(Set<String> traces) throws IOException {
    try (var all = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path process : all) {
        try {
          var environment = process.resolve("environ");
          if (Files.readString(environment, StandardCharsets.ISO_8859_1).contains(mark)) {
            long pid = Long.parseLong(process.getFileName().toString());
            seen.add(pid);
            var command = Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
            traces.add("process " + pid + " " + command.replace('\0', ' '));
          }
        } catch (IOException goneOrForeign) {
          // The process has exited or belongs to another user.
        }
      }
    }
  }

  /** The names of libfaketime's shared files contain the id of a process. */
  private boolean isOfOurs(Path file) {
    var name = FAKETIME.matcher(file.getFileName().toString());
    return name.find() && seen.contains(Long.parseLong(name.group(1)));
  }

  @Override
  public void close() {
    owner.destroyForcibly();
  }
}
