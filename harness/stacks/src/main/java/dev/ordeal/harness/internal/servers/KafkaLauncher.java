package dev.ordeal.harness.internal.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Runs a Kafka broker, and formats its storage before the first start. The formatter records the
 * features of its version, without which the broker uses the protocols of old ones.
 */
public final class KafkaLauncher {
  private KafkaLauncher() {}

  /** Takes the cluster's id, and then the broker's arguments, which begin with its settings. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ReflectiveOperationException {
    if (Files.notExists(Path.of("log", "meta.properties"))) {
      format(arguments[0], arguments[1]);
    }
    Object ofBroker = Arrays.copyOfRange(arguments, 1, arguments.length);
    Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, ofBroker);
  }

  /** The formatter needs a JVM of its own, because it exits. */
  private static void format(String cluster, String settings)
      throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var formatter =
        new ProcessBuilder(
            java, "-Xmx256m", "kafka.tools.StorageTool", "format", "-t", cluster, "-c", settings);
    formatter.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    int code = formatter.inheritIO().start().waitFor();
    if (code != 0) {
      throw new IOException("StorageTool exited with code " + code);
    }
  }
}
