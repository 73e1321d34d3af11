package dev.ordeal.findings;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testcontainers.images.builder.ImageFromDockerfile;

/**
 * The findings of {@link EtcdTrial} in containers, which need only a container engine. {@code
 * -Dordeal.etcd.image} names an official image of etcd 3.4.23. By default, an image is built from
 * the etcd that is installed on this machine.
 */
@Tag("benchmark")
@RequiresContainers
@ExtendWith(OrdealExtension.class)
class EtcdContainersTrial {
  /** The program's path in the official images. */
  private static final String ETCD = "/usr/local/bin/etcd";

  private static String image;

  @BeforeAll
  static void chooseImage() throws IOException {
    image = System.getProperty("ordeal.etcd.image", "");
    if (image.isEmpty()) {
      var installed = Programs.find("etcd").filter(program -> Platform.current().isLinux());
      assumeTrue(
          installed.isPresent(),
          "name an image of etcd with -Dordeal.etcd.image, or install Debian's etcd-server");
      image = imageOf(installed.orElseThrow());
    }
  }

  /** Builds an image that holds only the program and its shared libraries. */
  private static String imageOf(Path program) throws IOException {
    var ldd = new ProcessBuilder("ldd", program.toString()).redirectErrorStream(true).start();
    var libraries = new String(ldd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    var built = new ImageFromDockerfile("localhost/ordeal/etcd-of-this-machine:1", false);
    built.withFileFromPath("root" + ETCD, program.toRealPath());
    for (var library : Pattern.compile("(/\\S+) \\(0x").matcher(libraries).results().toList()) {
      built.withFileFromPath("root" + library.group(1), Path.of(library.group(1)).toRealPath());
    }
    return built.withFileFromString("Dockerfile", "FROM scratch\nCOPY root /\n").get();
  }

  private static Trial on(Trial trial, Workload workload) {
    var cluster =
        ContainerBackend.of(3, image)
            .port(2379)
            .command(
                ETCD,
                "--name=${name}",
                "--data-dir=${data}",
                "--heartbeat-interval=50",
                "--election-timeout=500",
                "--listen-client-urls=http://${address}",
                "--advertise-client-urls=http://${name}:${port}",
                "--listen-peer-urls=http://0.0.0.0:2380",
                "--initial-advertise-peer-urls=http://${name}:2380",
                "--initial-cluster=n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380")
            .packets()
            .readyAt("/health")
            .probe(Question.http("/version"));
    return EtcdTrial.partitioned(trial.on(cluster), workload);
  }

  @Test
  void a_lock_has_two_holders_when_one_is_partitioned(Trial trial) {
    var locks = on(trial, EtcdTrial.locks()).concurrency(6);
    Seeds.configured(1).assertAnomaly(locks, "mutual-exclusion", 0.8);
  }

  @Test
  void local_reads_are_stale_in_a_partition(Trial trial) {
    Seeds.configured(1).assertAnomaly(on(trial, EtcdTrial.store(true)), "stale-read", 0.8);
  }

  @Test
  void keys_are_linearizable(Trial trial) {
    Seeds.configured(1).assertValid(on(trial, EtcdTrial.store(false)));
  }
}
