package dev.ordeal.harness.junit;

import dev.ordeal.harness.internal.ConfiguredShard;
import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.environment.ShellSyntax;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;

/** The build tool that runs the tests in this JVM. Creates the command that reruns one test. */
interface Build {

  /** Returns a shell command that reruns a test with the given system properties. */
  String again(TestName test, Map<String, String> settings);

  /** Detects the build tool that runs the tests in this JVM. */
  static Build here() {
    String configured = Setting.AGAIN.findVerbatim().orElse("");
    if (!configured.isEmpty()) {
      return configured(configured);
    }
    var arguments = ManagementFactory.getRuntimeMXBean().getInputArguments();
    return of(System.getProperties(), arguments, System.getenv());
  }

  /**
   * Detects the build tool from a JVM's properties, options and environment. In an IDE, the build
   * file in the project directory decides.
   */
  static Build of(Properties jvm, List<String> arguments, Map<String, String> environment) {
    Path folder = Path.of(jvm.getProperty("basedir", jvm.getProperty("user.dir", "")));
    var options = UserOptions.of(jvm, arguments, environment);
    if (jvm.getProperty(ConfiguredShard.GRADLE_WORKER) != null) {
      return GradleBuild.of(folder, jvm, options);
    }
    if (Files.exists(folder.resolve("pom.xml"))) {
      return MavenBuild.of(folder, jvm, environment, options);
    }
    return GradleBuild.isIn(folder)
        ? GradleBuild.of(folder, jvm, options)
        : unknown(ShellSyntax.of(jvm), options);
  }

  private static Build configured(String prefix) {
    var syntax = ShellSyntax.local();
    return (test, settings) ->
        prefix
            + syntax.quote(test.nested() + "#" + test.method())
            + properties(withInvocation(test, settings), syntax);
  }

  private static Build unknown(ShellSyntax syntax, UserOptions options) {
    return (test, settings) ->
        test.type().getName()
            + "#"
            + test.method()
            + ", run the same way, with the JVM options"
            + properties(options.all(withInvocation(test, settings)), syntax);
  }

  /** Adds the invocation number, because build tools can select only whole test methods. */
  static Map<String, String> withInvocation(TestName test, Map<String, String> settings) {
    var all = new LinkedHashMap<String, String>();
    if (!test.invocation().isEmpty()) {
      all.put(TestName.INVOCATION, test.invocation());
    }
    all.putAll(settings);
    return all;
  }

  /** Formats the settings as {@code -D} options, each preceded by a space. */
  static String properties(Map<String, String> settings, ShellSyntax syntax) {
    var options = new StringJoiner(" ", " ", "");
    settings.forEach((name, value) -> options.add(syntax.property(name, value)));
    return options.toString();
  }
}
