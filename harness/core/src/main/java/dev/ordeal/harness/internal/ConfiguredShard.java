package dev.ordeal.harness.internal;

import dev.ordeal.results.internal.environment.Setting;
import java.util.Optional;
import java.util.Properties;

/** Reads {@code -Dordeal.shard}. */
public final class ConfiguredShard {
  /** The system property that Gradle sets in every test JVM. */
  public static final String GRADLE_WORKER = "org.gradle.test.worker";

  private ConfiguredShard() {}

  /**
   * Returns the text of this machine's shard, if it has one.
   *
   * @throws IllegalStateException if Gradle would store its result as that of all shards
   */
  public static Optional<String> find() {
    var shard = Setting.SHARD.find();
    shard.ifPresent(text -> requireInputOfTask(text, System.getProperties()));
    return shard;
  }

  /** The system properties are inputs of a test task, but the inherited environment is none. */
  static void requireInputOfTask(String shard, Properties jvm) {
    String property = Setting.SHARD.property();
    String variable = Setting.variable(property);
    if (jvm.containsKey(GRADLE_WORKER)
        && Setting.first(jvm.getProperty(property), jvm.getProperty(variable)).isEmpty()) {
      throw new IllegalStateException(
          variable
              + "="
              + shard
              + " is no input of Gradle's test task, so other shards would reuse this result"
              + " instead of running. Add this line to the task:\n"
              + "  systemProperties(providers.environmentVariablesPrefixedBy(\"ORDEAL_\").get())");
    }
  }
}
