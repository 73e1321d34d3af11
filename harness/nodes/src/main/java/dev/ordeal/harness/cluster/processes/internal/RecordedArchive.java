package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.classpath.ClassPathEntries;
import dev.ordeal.harness.internal.classpath.ClassPathWords;
import dev.ordeal.harness.internal.services.LaunchSteps;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Speeds up a Java program with a class data sharing archive of the classes that an earlier, real
 * start has loaded. Unlike a {@link ClassArchive}, it needs no training run, and leaves the class
 * path and the class loaders as they are, except for a {@link BootJar}. The JVM can then share only
 * the classes of the JDK and of the jars that precede the first folder. If anything fails, starts
 * are only slower.
 */
public final class RecordedArchive implements LaunchSteps {
  private static final System.Logger LOG = System.getLogger(RecordedArchive.class.getName());
  private static final String ARCHIVE = "shared.jsa";

  private static final String UNSAFE = "unsafe";
  private static final Duration OPENING = Duration.ofMinutes(1);

  /** How long a cluster that closes waits for an archive, before it gives that up. */
  private static final Duration CLOSING = Duration.ofSeconds(5);

  private static final Pattern OWN_SHARING = Pattern.compile("-Xshare|-XX:\\S*(Archive|AOT)");

  /** The cache folders that this JVM has locked against deletion. */
  private static final Set<Path> USED = new HashSet<>();

  /** The cache folders for which this JVM has begun to create an archive. */
  private static final Set<Path> TRIED = ConcurrentHashMap.newKeySet();

  private final JavaCommand program;
  private final LaunchSteps before;

  /**
   * The threads that create an archive, by the folder of the cluster whose node has recorded it.
   */
  private final Map<Path, Thread> creations = new ConcurrentHashMap<>();

  /** The data folders of the nodes that have been started. */
  private final Set<Path> started = ConcurrentHashMap.newKeySet();

  /** The class list that each running node writes, by its data folder. */
  private final Map<Path, Path> lists = new ConcurrentHashMap<>();

  public RecordedArchive(JavaCommand program, LaunchSteps before) {
    this.program = program;
    this.before = before;
  }

  @Override
  public List<String> prepare(
      Path data, List<String> command, Map<String, String> environment, Initializer initializer) {
    var words = new ArrayList<>(before.prepare(data, command, environment, initializer));
    if (JavaTool.VARIABLES.stream()
        .map(name -> environment.getOrDefault(name, System.getenv().getOrDefault(name, "")))
        .anyMatch(OWN_SHARING.asPredicate())) {
      return words;
    }
    try {
      awaitArchiveOfOtherCluster(data);
      Path folder = folder();
      BootJar.in(folder)
          .ifPresent(jar -> Collections.replaceAll(words, program.classPath(), jar.toString()));
      if (hasCrashedOnArchive(data)) {
        Files.writeString(folder.resolve(UNSAFE), "");
      }
      if (Files.exists(folder.resolve(UNSAFE))) {
        return words;
      } else if (Files.exists(folder.resolve(ARCHIVE))) {
        // With an agent, newer JVMs log it as an error that they use only a part of the archive.
        words.addAll(
            1, List.of("-XX:SharedArchiveFile=" + folder.resolve(ARCHIVE), "-Xlog:cds=off"));
      } else if (!TRIED.contains(folder)) {
        words.add(
            1,
            "-XX:DumpLoadedClassList="
                + lists.computeIfAbsent(data, any -> folder.resolve(UUID.randomUUID() + ".list")));
      }
    } catch (IOException | UncheckedIOException failure) {
      LOG.log(System.Logger.Level.DEBUG, "the cache of class archives cannot be used", failure);
    }
    return words;
  }

  /**
   * Copies of a stack would otherwise start without the archive, and take the CPU that it needs.
   */
  private void awaitArchiveOfOtherCluster(Path data) {
    if (started.add(data) && !creations.containsKey(data.resolveSibling(""))) {
      creations.values().forEach(creation -> await(creation, OPENING));
    }
  }

  /** The next launch does without the archive, so that a defect of the JVM is no failed restart. */
  private static boolean hasCrashedOnArchive(Path data) throws IOException {
    if (!Files.isDirectory(data)) {
      return false;
    }
    try (var reports = Files.newDirectoryStream(data, "hs_err_pid*.log")) {
      for (Path report : reports) {
        if (Files.readString(report, StandardCharsets.ISO_8859_1).contains("_shared_class")) {
          return true;
        }
      }
    }
    return false;
  }

  private static void await(Thread creation, Duration limit) {
    Waiting.uninterruptibly(
        limit.toNanos(),
        (time, unit) -> {
          unit.timedJoin(creation, time);
          return !creation.isAlive();
        });
  }

  private Path folder() throws IOException {
    var cache = ArchiveCache.current();
    String name =
        ClassPath.fingerprint(
            program.mainClass() + program.classPath(), program.flags(), leadingJars());
    synchronized (USED) {
      if (USED.add(cache.folder(name))) {
        cache.use(name, () -> BootJar.extract(program, cache.folder(name)));
        cache.tidy(name);
      }
    }
    return cache.folder(name);
  }

  private String leadingJars() {
    return ClassPathEntries.join(
        ClassPathEntries.of(program.classPath()).stream().takeWhile(Files::isRegularFile).toList());
  }

  @Override
  public void ready(Path data) {
    Path list = lists.get(data);
    if (list != null && TRIED.add(Objects.requireNonNull(list.getParent()))) {
      try {
        String text = Files.readString(list, StandardCharsets.ISO_8859_1);
        // The node is still writing, and the sources of other class loaders may be temporary.
        var classes =
            text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.contains(" source: "))
                // With an agent, a JVM crashes on an archived class that has no class file.
                .filter(line -> !line.startsWith("@lambda-form-invoker"))
                .toList();
        Thread creation =
            Daemons.thread(
                "ordeal-class-archive",
                () -> create(Objects.requireNonNull(list.getParent()), classes));
        creation.start();
        creations.put(data.resolveSibling(""), creation);
      } catch (IOException unsupported) {
        LOG.log(System.Logger.Level.DEBUG, "the JVM has not listed its classes", unsupported);
      }
    }
  }

  private void create(Path folder, List<String> classes) {
    Path archive = folder.resolve(ARCHIVE);
    Path work = folder.resolve(UUID.randomUUID().toString());
    try {
      try {
        dump(
            Files.createDirectory(work),
            classes,
            BootJar.in(folder).map(Path::toString).orElseGet(this::leadingJars));
        // Windows could not delete the read-only file that the JVM writes.
        work.resolve(ARCHIVE).toFile().setWritable(true);
        try (var file = FileChannel.open(work.resolve(ARCHIVE), StandardOpenOption.WRITE)) {
          // A JVM can crash on an archive that a power loss has damaged.
          file.force(true);
        }
        Files.move(work.resolve(ARCHIVE), archive, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Folders.delete(work);
      }
    } catch (IOException | UncheckedIOException | InterruptedException failure) {
      LOG.log(System.Logger.Level.DEBUG, "cannot create " + archive, failure);
    }
  }

  private void dump(Path work, List<String> classes, String jars)
      throws IOException, InterruptedException {
    var versioned = new VersionedClasses(jars);
    Files.write(work.resolve("list"), versioned.removedFrom(classes), StandardCharsets.ISO_8859_1);
    var arguments = new ArrayList<>(program.flags());
    arguments.addAll(
        List.of(
            VersionedClasses.LOGGING,
            "-Xshare:dump",
            "-XX:SharedClassListFile=list",
            "-XX:SharedArchiveFile=" + ARCHIVE));
    arguments.addAll(jars.isEmpty() ? List.of() : ClassPathWords.of(jars));
    JavaTool.run(work, arguments);
    versioned.requireNoneLoaded(work);
  }

  @Override
  public void ended(Path data) {
    Optional.ofNullable(lists.remove(data)).ifPresent(list -> list.toFile().delete());
  }

  @Override
  public void closed() {
    for (Thread creation : creations.values()) {
      await(creation, CLOSING);
      creation.interrupt();
    }
  }
}
