package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.classpath.ClassPathEntries;
import dev.ordeal.harness.internal.classpath.ClassPathWords;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.harness.internal.platform.Architecture;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Brings the programs of the nodes to one host, and rewrites the paths that name them. */
final class Programs {
  private static final Duration INSTALLATION = Duration.ofMinutes(15);
  private static final int LAST_LINES = 12;
  private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path");
  private static final Set<String> NOT_FOR_RUNNING = Set.of("src.zip", "ct.sym");

  private final HostConnection host;
  private final String root;

  /** The remote path of each file or folder that the user uploads. */
  private final Map<Path, String> declared = new LinkedHashMap<>();

  /** The remote path of each file or folder that a command has needed. */
  private final Map<Path, String> needed = new HashMap<>();

  private final Set<String> passedChecks = ConcurrentHashMap.newKeySet();
  private @Nullable String java;
  private volatile boolean hasOwn;

  Programs(HostConnection host, List<Path> uploads) {
    this.host = host;
    this.root = host.facts().root();
    uploads.forEach(local -> declared.put(local, root + "/programs/" + local.getFileName()));
  }

  /**
   * Uploads the declared files, and then runs the scripts among them.
   *
   * @throws SetupFailure if either fails
   */
  void install(List<String> scripts) {
    hasOwn = !declared.isEmpty() || !scripts.isEmpty();
    var upload = new Upload();
    declared.forEach((local, remote) -> {
      if (!Files.exists(local)) {
        throw new SetupFailure("cannot upload " + local + ": it does not exist; build it first");
      }
      upload.add(local, remote, any -> true);
    });
    upload.sendTo(host);
    scripts.forEach(this::run);
  }

  /** The output goes to a file, which a process that the script leaves behind may keep open. */
  private void run(String script) {
    var result =
        host.shell()
            .run(
                """
                cd -- "$root/programs" && (umask 077; printf %%s %s >../install) || exit
                mark "$token/"
                PATH=$PWD:$PATH "$BASH" --norc -e ../install >../install.log 2>&1 9>&-
                status=$?; tail -n %d ../install.log; exit $status
                """
                    .formatted(Shell.quoteText(script), LAST_LINES),
                INSTALLATION);
    if (result.code() != 0) {
      throw new SetupFailure(
          "the install step ended with exit code %d on %s%s"
              .formatted(
                  result.code(),
                  host.name(),
                  Secrets.redact(result.output())
                      .lines()
                      .map("\n  | "::concat)
                      .collect(Collectors.joining())));
    }
  }

  /**
   * Checks that no program of the host takes the place of an upload, whether a node's command names
   * it or a script does.
   *
   * @param environment the node's own variables, which may set its {@code PATH}
   * @throws SetupFailure if one would
   */
  void requireUploadsFirst(String program, Map<String, String> environment) {
    String script =
        Stream.concat(
                Stream.of(program),
                environment.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()))
            .map(Shell::quoteText)
            .collect(Collectors.joining(" ", "check_programs ", ""));
    if (!passedChecks.contains(script)) {
      var result = host.shell().run(script);
      if (result.code() != 0) {
        throw new SetupFailure("on " + host.name() + ", " + result.output());
      }
      passedChecks.add(script);
    }
  }

  /** Describes a program of the host that a node now runs in place of an upload, if it does. */
  Optional<String> shadowing(String node) {
    if (!hasOwn || !host.responds()) {
      return Optional.empty();
    }
    var result = host.shell().run("check_running " + Shell.quoteText(node));
    return Optional.of("on " + host.name() + ", " + result.output())
        .filter(any -> result.code() != 0);
  }

  /** Returns a text in which the absolute path of each declared upload is that on the host. */
  String translate(String text) {
    if (declared.isEmpty()) {
      return text;
    }
    String paths =
        declared.keySet().stream()
            .map(Path::toString)
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return Pattern.compile("(?<![\\w.-])(?:" + paths + ")(?![\\w.-])")
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(declared.get(Path.of(found.group()))));
  }

  /** Returns a command for the host, after uploading the program if that is this machine's. */
  synchronized List<String> translate(List<String> command) {
    var upload = new Upload();
    var known = Set.copyOf(needed.keySet());
    try {
      var words = new ArrayList<>(command.stream().map(this::translate).toList());
      if (!command.isEmpty() && command.get(0).equals(HelperJvm.JAVA)) {
        words = javaCommand(ClassPathWords.expanded(command), upload);
      } else if (!command.isEmpty() && isRelativeFile(new File(command.get(0)))) {
        words.set(0, remote(Path.of(command.get(0)), upload));
      }
      upload.sendTo(host);
      return words;
    } catch (RuntimeException failure) {
      needed.keySet().retainAll(known);
      throw failure;
    }
  }

  private static boolean isRelativeFile(File program) {
    return program.getParent() != null && !program.isAbsolute() && program.isFile();
  }

  /** A class data sharing archive of this machine would not fit the host's JVM. */
  private ArrayList<String> javaCommand(List<String> command, Upload upload) {
    var words = new ArrayList<>(List.of(java()));
    boolean hasClasses = false;
    for (int i = 1; i < command.size(); i++) {
      String word = command.get(i);
      String option = command.get(i - 1);
      if (!hasClasses && (CLASS_PATH.contains(option) || option.equals("-jar"))) {
        hasClasses = true;
        words.add(
            ClassPathEntries.of(word).stream()
                .filter(Files::exists)
                .map(entry -> remote(entry, upload))
                .collect(Collectors.joining(":")));
      } else if (hasClasses || !word.startsWith("-XX:SharedArchiveFile=")) {
        words.add(translate(word));
      }
    }
    return words;
  }

  /** Returns the remote path of a program or of an entry of a class path. */
  private String remote(Path path, Upload upload) {
    Path local = path.toAbsolutePath().normalize();
    for (var own : declared.entrySet()) {
      if (local.startsWith(own.getKey())) {
        return own.getValue() + Upload.suffix(own.getKey(), local);
      }
    }
    String folder = root + "/uploads/" + needed.size();
    return needed.computeIfAbsent(local, any -> add(local, folder, upload));
  }

  /** A jar brings the libraries that its manifest names beside or below it. */
  private static String add(Path local, String folder, Upload upload) {
    String remote = folder + "/" + local.getFileName();
    if (Files.isDirectory(local)) {
      upload.addAsJar(local, remote + ".jar");
      return remote + ".jar";
    }
    Path parent = Objects.requireNonNull(local.getParent());
    var files = remote.endsWith(".jar") ? ClassPathEntries.withLibraries(local) : List.of(local);
    files.stream()
        .map(Path::normalize)
        .filter(file -> file.startsWith(parent) && Files.exists(file))
        .forEach(file -> upload.add(file, folder + Upload.suffix(parent, file), any -> true));
    return remote;
  }

  /** Returns the host's {@code java}, or else that of a copy of this JVM's runtime. */
  private String java() {
    if (java == null) {
      var found = host.shell().run("PATH=$root/programs:$PATH type -P java");
      java = found.code() == 0 ? found.output() : uploadedRuntime();
    }
    return java;
  }

  private String uploadedRuntime() {
    var platform = Platform.current();
    var machine = Architecture.named(host.facts().machine());
    if (!platform.isLinux() || machine != platform.architecture()) {
      throw new SetupFailure(
          ("%s has no java, and the test's JVM is for %s, not for Linux on %s: install one with"
                  + " SshHosts.install, or upload one")
              .formatted(host.name(), platform, host.facts().machine()));
    }
    var upload = new Upload();
    Path home = Path.of(System.getProperty("java.home"));
    Stream.of("bin/java", "lib", "conf", "release")
        .filter(part -> Files.exists(home.resolve(part)))
        .forEach(part ->
            upload.add(
                home.resolve(part),
                root + "/java/" + part,
                file -> !NOT_FOR_RUNNING.contains(String.valueOf(file.getFileName()))));
    upload.sendTo(host);
    return root + "/java/bin/java";
  }
}
