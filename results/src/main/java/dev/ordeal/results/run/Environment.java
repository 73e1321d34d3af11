package dev.ordeal.results.run;

import java.util.Objects;

/**
 * The environment in which a trial ran.
 *
 * @param java the version and vendor of the JVM
 * @param os the name, version and architecture of the operating system
 * @param cores the number of processors available to the JVM
 * @param ordeal the version of Ordeal
 */
public record Environment(String java, String os, int cores, String ordeal) {

  /** Returns the environment of this JVM. */
  public static Environment here() {
    String version = Environment.class.getPackage().getImplementationVersion();
    return new Environment(
        System.getProperty("java.version") + " (" + System.getProperty("java.vendor") + ")",
        System.getProperty("os.name")
            + " "
            + System.getProperty("os.version")
            + " "
            + System.getProperty("os.arch"),
        Runtime.getRuntime().availableProcessors(),
        Objects.requireNonNullElse(version, "development"));
  }
}
