package dev.ordeal.libraries.servers;

import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.testing.SharedLibraries;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.images.builder.Transferable;

/**
 * Builds a stand-in for the image {@code apache/kafka} from the broker's jars, so that no registry
 * is needed. It also holds the {@link Publisher}.
 */
final class KafkaImage {
  /** Like the official script, this turns each variable KAFKA_A_B into the property a.b. */
  private static final String RUN =
      """
      #!/bin/bash
      set -e
      for name in ${!KAFKA_@}; do
        key=${name#KAFKA_}; key=${key,,}
        echo "${key//_/.}=${!name}"
      done > /server.properties
      echo log.dirs=/log >> /server.properties
      java="java -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
      [ -f /log/meta.properties ] ||
        $java kafka.tools.StorageTool format -t $CLUSTER_ID -c /server.properties
      exec $java kafka.Kafka /server.properties
      """;

  private static final String DOCKERFILE =
      """
      FROM %s
      COPY root /
      ENV CLASSPATH=/classes:/jars/* CLUSTER_ID=4L6g3nShT-eMCtK--X86sw PATH=$PATH:/bin
      EXPOSE 9092
      ENTRYPOINT []
      CMD ["/bin/bash", "/etc/kafka/docker/run"]
      """;

  private KafkaImage() {}

  static String build() throws IOException {
    var jre = JavaImage.holding(Publisher.class).modules("java.se", "jdk.unsupported").build();
    var image = new ImageFromDockerfile("localhost/ordeal-test/kafka:1", false);
    for (Path file :
        SharedLibraries.with(Stream.of("sh", "bash", "sleep").map(Path.of("/bin")::resolve))) {
      image.withFileFromPath("root" + file, file.toRealPath());
    }
    for (String entry : JavaCommand.of(Publisher.class).classPath().split(File.pathSeparator, -1)) {
      var path = Path.of(entry);
      if (Files.isRegularFile(path)) {
        image.withFileFromPath("root/jars/" + path.getFileName(), path);
      } else if (path.endsWith("test-classes")) {
        image.withFileFromPath("root/classes", path);
      }
    }
    return image
        .withFileFromTransferable("root/etc/kafka/docker/run", Transferable.of(RUN, 0755))
        .withFileFromString("root/tmp/.keep", "")
        .withFileFromString("Dockerfile", DOCKERFILE.formatted(jre))
        .get();
  }
}
