package dev.ordeal.harness.junit;

import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.secrets.Secrets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options with which the user has started the build. A command that reruns a test must repeat
 * them, or it would test another configuration.
 *
 * @param properties the {@code -D} options
 * @param variables the settings that come from the environment, by the names of their properties
 * @param profiles the arguments of Maven's {@code -P}
 */
record UserOptions(
    Map<String, String> properties, Map<String, String> variables, List<String> profiles) {
  static final UserOptions NONE = new UserOptions(Map.of(), Map.of(), List.of());

  /** Maven's launcher exports its arguments, but on POSIX without their quotes. */
  private static final String MAVEN_ARGUMENTS = "MAVEN_CMD_LINE_ARGS";

  private static final String MAVEN_MAIN = "org.codehaus.plexus.classworlds.launcher.Launcher";
  private static final Pattern DEFINE =
      Pattern.compile("(?<!\\S)\"?(?:-D\\s*|--define[=\\s]\\s*)\"?([^\\s=\"]+)");
  private static final Pattern PROFILES =
      Pattern.compile("(?<!\\S)\"?(?:-P\\s*|--activate-profiles[=\\s]\\s*)\"?([^\\s\"]+)");

  /** What Gradle and IntelliJ IDEA pass to a test JVM by themselves. */
  private static final Pattern OF_THE_TOOL =
      Pattern.compile(
          "(org\\.gradle|idea|sun)\\..*|ORDEAL_.*|(file|stdout|stderr)\\.encoding"
              + "|user\\.(country|language|variant)|java\\.(io\\.tmpdir|security\\.manager)");

  /** The options that select tests and seeds, which a rerun selects itself. */
  private static final Set<String> SELECTING =
      Stream.concat(
              Stream.of("test", "it.test"),
              Stream.of(Setting.SEEDS, Setting.SEEDS_FIRST, Setting.SHARD, Setting.INVOCATION)
                  .map(Setting::property))
          .collect(Collectors.toUnmodifiableSet());

  /**
   * Finds the user's options from within a test JVM.
   *
   * @param arguments the options of that JVM. Maven passes the user's properties in a file instead.
   */
  static UserOptions of(Properties jvm, List<String> arguments, Map<String, String> environment) {
    var properties = new LinkedHashMap<String, String>();
    List<String> profiles = List.of();
    if (jvm.getProperty(MavenBuild.CLASS_PATH) == null) {
      arguments.stream()
          .filter(argument -> argument.startsWith("-D"))
          .map(argument -> argument.substring(2).split("=", 2))
          .filter(pair -> !OF_THE_TOOL.matcher(pair[0]).matches())
          .forEach(pair -> properties.put(pair[0], pair.length > 1 ? pair[1] : ""));
    } else {
      String line =
          environment.containsKey(MAVEN_ARGUMENTS)
              ? environment.getOrDefault("MAVEN_ARGS", "") + " " + environment.get(MAVEN_ARGUMENTS)
              : argumentsOfMavenProcess();
      firstGroups(DEFINE, line).stream()
          .filter(jvm::containsKey)
          .forEach(name -> properties.put(name, jvm.getProperty(name)));
      profiles = firstGroups(PROFILES, line);
    }
    var variables = new LinkedHashMap<String, String>();
    for (Setting setting : Setting.values()) {
      Setting.first(environment.get(Setting.variable(setting.property())))
          .filter(any -> !properties.containsKey(setting.property()))
          .ifPresent(value -> variables.put(setting.property(), value));
    }
    properties.keySet().removeAll(SELECTING);
    variables.keySet().removeAll(SELECTING);
    return new UserOptions(
        Collections.unmodifiableMap(properties), Collections.unmodifiableMap(variables), profiles);
  }

  /** Returns the arguments of the Maven above this JVM, for a launcher that exports none. */
  private static String argumentsOfMavenProcess() {
    return Stream.iterate(
            Optional.of(ProcessHandle.current()),
            Optional::isPresent,
            process -> process.flatMap(ProcessHandle::parent))
        .flatMap(process -> process.flatMap(one -> one.info().commandLine()).stream())
        .filter(line -> line.contains(MAVEN_MAIN))
        .map(line -> line.substring(line.indexOf(MAVEN_MAIN)))
        .findFirst()
        .orElse("");
  }

  private static List<String> firstGroups(Pattern pattern, String line) {
    return pattern.matcher(line).results().map(found -> found.group(1)).distinct().toList();
  }

  /** Returns the {@code -D} options without credentials. The rerun's own settings replace them. */
  Map<String, String> properties(Map<String, String> settings) {
    var safe = new LinkedHashMap<String, String>();
    properties.forEach((name, value) ->
        safe.put(name, settings.getOrDefault(name, Secrets.property(name, value))));
    return safe;
  }

  /** Returns the settings from the environment, and then the rerun's own. */
  Map<String, String> variables(Map<String, String> settings) {
    var safe = new LinkedHashMap<String, String>();
    variables.forEach((name, value) -> safe.put(name, Secrets.property(name, value)));
    safe.keySet().removeAll(settings.keySet());
    safe.putAll(settings);
    return safe;
  }

  /** Returns all options as properties, and then the rerun's own settings. */
  Map<String, String> all(Map<String, String> settings) {
    var all = new LinkedHashMap<>(properties(settings));
    all.keySet().removeAll(settings.keySet());
    all.putAll(variables(settings));
    return all;
  }
}
