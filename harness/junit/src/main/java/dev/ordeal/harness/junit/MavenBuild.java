package dev.ordeal.harness.junit;

import dev.ordeal.results.internal.environment.ShellSyntax;
import dev.ordeal.results.run.internal.BoundedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Creates the Maven command that reruns a test with Surefire or Failsafe.
 *
 * @param command {@code ./mvnw} if there is a wrapper, or else {@code mvn}
 * @param module the module directory, relative to the root of the build; empty for the root
 * @param integration whether Failsafe runs the tests; empty if unknown
 */
record MavenBuild(
    String command,
    String module,
    Optional<Boolean> integration,
    ShellSyntax syntax,
    UserOptions options)
    implements Build {
  /** A system property that Surefire and Failsafe set in every test JVM. */
  static final String CLASS_PATH = "surefire.test.class.path";

  /** The environment variable in which Maven's launcher stores the root of the build. */
  private static final String START = "MAVEN_PROJECTBASEDIR";

  private static final int POM_BYTES = 4 << 20;

  /** Matches a module in a POM. Maven 4 calls it a subproject. */
  private static final Pattern MODULE =
      Pattern.compile("<(module|subproject)>\\s*([^<]+?)\\s*</\\1>");

  /** Finds the plugin's configuration file in the arguments of a test JVM. */
  private static final Pattern ORDERS = Pattern.compile(" (surefire[^_ ]\\S*) surefire_\\S+$");

  /** The class names that Failsafe runs by default, and Surefire does not. */
  private static final Pattern INTEGRATION = Pattern.compile("IT.*|.*IT|.*ITCase");

  /** Detects the build of the module in a folder from the properties of its test JVM. */
  static MavenBuild of(
      Path folder, Properties jvm, Map<String, String> environment, UserOptions options) {
    Path module = folder.toAbsolutePath().normalize();
    Path start = Path.of(environment.getOrDefault(START, "/")).normalize();
    Path root = module;
    for (Path at = module; at != null && !root.equals(start); at = at.getParent()) {
      if (builds(at, root)) {
        root = at;
      }
    }
    boolean hasWrapper = Files.exists(root.resolve("mvnw"));
    String within = root.relativize(module).toString().replace('\\', '/');
    var syntax = ShellSyntax.of(jvm);
    var command = hasWrapper ? syntax.script("mvnw") : "mvn";
    return new MavenBuild(command, within, isIntegration(module, jvm), syntax, options);
  }

  /** Both plugins start the same kind of JVM, so only the report directory tells them apart. */
  private static Optional<Boolean> isIntegration(Path module, Properties jvm) {
    var orders = ORDERS.matcher(jvm.getProperty("sun.java.command", ""));
    if (!orders.find()) {
      return Optional.empty();
    }
    try {
      Path file = module.resolve("target/surefire").resolve(orders.group(1));
      return Optional.of(BoundedFiles.read(file, POM_BYTES).contains("failsafe-reports"));
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns whether the POM in {@code above} lists {@code module}, or a POM in it, as a module. */
  private static boolean builds(Path above, Path module) {
    Path pom = above.resolve("pom.xml");
    try {
      return Files.exists(pom)
          && MODULE
              .matcher(BoundedFiles.read(pom, POM_BYTES))
              .results()
              .map(named -> above.resolve(named.group(2)).normalize())
              .anyMatch(named -> named.equals(module) || module.equals(named.getParent()));
    } catch (IOException | IllegalArgumentException unreadable) {
      return false;
    }
  }

  @Override
  public String again(TestName test, Map<String, String> settings) {
    String outermost = test.nested().replaceFirst("\\$.*", "");
    boolean isIntegration = integration.orElse(INTEGRATION.matcher(outermost).matches());
    String selected = test.nested() + "#" + pattern(test.method());
    if (syntax == ShellSyntax.WINDOWS) {
      // PowerShell and cmd quote a dollar sign differently, and a wildcard matches it too.
      selected = selected.replace('$', '?');
    }
    var words = new StringJoiner(" ");
    words.add(command).add(isIntegration ? "verify" : "test");
    if (!module.isEmpty()) {
      words.add("-pl").add(syntax.quote(module)).add("-am");
    }
    options.profiles().forEach(profiles -> words.add(syntax.quote("-P" + profiles)));
    words.add(syntax.quote((isIntegration ? "-Dit.test=" : "-Dtest=") + selected));
    var properties = new LinkedHashMap<String, String>();
    if (isIntegration) {
      // Unit tests come first, and one that fails would end the build.
      properties.put("test", "none");
    }
    if (isIntegration && !module.isEmpty()) {
      properties.put("it.failIfNoSpecifiedTests", "false");
    }
    if (isIntegration || !module.isEmpty()) {
      properties.put("surefire.failIfNoSpecifiedTests", "false");
    }
    options.all(Build.withInvocation(test, settings)).forEach(properties::putIfAbsent);
    return words + Build.properties(properties, syntax);
  }

  /** Masks the plugins' pattern characters, which other JVM languages allow in method names. */
  private static String pattern(String method) {
    return method.replaceAll("[,+!#*%|()\\[\\]]", "?");
  }
}
