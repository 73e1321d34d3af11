package dev.ordeal.harness.internal.platform;

import dev.ordeal.results.internal.environment.Setting;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;

/**
 * While it is open, keeps HotSpot's optimizing compiler (C2) away from the JDK's and Ordeal's own
 * code. A list of experiments mostly waits for I/O in thousands of lukewarm methods, so C2 takes
 * several times the CPU time that it saves, and takes it from the system under test.
 *
 * <p>A method that becomes hot meanwhile keeps the code of the quick compiler (C1) for good, except
 * where C2 inlines it. Users' code, their libraries, cryptography, the searches of the checkers and
 * the simulation are therefore not affected. On any other JVM, this does nothing.
 */
public final class QuickCompilation implements AutoCloseable {
  /** Does nothing. */
  public static final QuickCompilation NONE = new QuickCompilation(false);

  /** The first directive that matches a method applies. */
  private static final String DIRECTIVES =
      """
      [{match: ["dev/ordeal/checkers/linearizable/*.*", "dev/ordeal/checkers/models/*.*",
                "dev/ordeal/checkers/transactions/*.*", "dev/ordeal/checkers/anomalies/*.*",
                "dev/ordeal/harness/cluster/simulated/*.*",
                "com/sun/crypto/*.*", "sun/security/*.*", "java/math/*.*"],
        c2: {Exclude: false}},
       {match: ["dev/ordeal/*.*", "java/*.*", "jdk/*.*", "sun/*.*", "com/sun/*.*",
                "com/google/gson/*.*"],
        c2: {Exclude: true}}]
      """;

  private static final int DIRECTIVE_COUNT = 2;

  private static int users;

  private boolean isOpen;

  private QuickCompilation(boolean isOpen) {
    this.isOpen = isOpen;
  }

  /**
   * Begins, unless the user has turned it off or has configured the compilers.
   *
   * @throws IllegalArgumentException if the setting has an unknown value
   */
  public static synchronized QuickCompilation begin() {
    Optional<String> setting = Setting.JIT.find();
    if (!setting.orElse("full").equals("full")) {
      throw new IllegalArgumentException(
          "%s must be full or unset, but was %s".formatted(Setting.JIT.property(), setting.get()));
    } else if (setting.isPresent() || (users == 0 && !addDirectives())) {
      return NONE;
    }
    users++;
    return new QuickCompilation(true);
  }

  private static boolean addDirectives() {
    try {
      if (!hasDefaultCompilers()) {
        return false;
      }
      Path file = Files.createTempFile("ordeal-jit", ".json");
      try {
        Files.writeString(file, DIRECTIVES);
        return command("compilerDirectivesAdd", "\"" + file + "\"")
            .startsWith(DIRECTIVE_COUNT + " ");
      } finally {
        file.toFile().delete();
      }
    } catch (IOException | JMException | RuntimeException | LinkageError unsupported) {
      return false;
    }
  }

  /** Without C1, an excluded method would be interpreted. */
  private static boolean hasDefaultCompilers() throws JMException {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .noneMatch(one -> one.matches("-XX:(Tiered|Compile|Compilation).*"))
        && option("TieredCompilation").equals("true")
        && option("TieredStopAtLevel").equals("4");
  }

  private static String option(String name) throws JMException {
    var option = (CompositeData) invoke("HotSpotDiagnostic", "getVMOption", name);
    return String.valueOf(option.get("value"));
  }

  /** Runs a command of {@code jcmd} in this JVM, and returns its output. */
  static String command(String name, String... arguments) throws JMException {
    return String.valueOf(
        arguments.length == 0
            ? invoke("DiagnosticCommand", name)
            : invoke("DiagnosticCommand", name, (Object) arguments));
  }

  private static Object invoke(String bean, String operation, Object... arguments)
      throws JMException {
    return ManagementFactory.getPlatformMBeanServer()
        .invoke(
            new ObjectName("com.sun.management:type=" + bean),
            operation,
            arguments,
            Stream.of(arguments).map(one -> one.getClass().getName()).toArray(String[]::new));
  }

  @Override
  public void close() {
    synchronized (QuickCompilation.class) {
      if (isOpen) {
        isOpen = false;
        release();
      }
    }
  }

  private static void release() {
    if (--users > 0) {
      return;
    }
    try {
      for (int i = 0; i < DIRECTIVE_COUNT; i++) {
        command("compilerDirectivesRemove");
      }
    } catch (JMException | RuntimeException failure) {
      System.getLogger(QuickCompilation.class.getName())
          .log(System.Logger.Level.DEBUG, "could not remove the compiler directives", failure);
    }
  }
}
