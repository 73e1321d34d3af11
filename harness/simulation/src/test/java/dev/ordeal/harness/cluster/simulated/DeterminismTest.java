package dev.ordeal.harness.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeterminismTest {
  @TempDir private Path folder;

  @Test
  void the_same_seed_gives_the_same_run_and_another_seed_another() throws Exception {
    var traces = new HashSet<String>();
    for (long seed = 0; seed < 50; seed++) {
      var once = GossipNode.trace(seed, folder.resolve(seed + "a"));
      var twice = GossipNode.trace(seed, folder.resolve(seed + "b"));
      assertThat(twice).as("seed %d", seed).isEqualTo(once);
      assertThat(traces.add(once)).as("seed %d is unlike those before", seed).isTrue();
    }
  }

  @Test
  void a_run_is_the_same_in_every_jvm() throws Exception {
    var trace = GossipNode.trace(7, folder.resolve("7"));
    var sum = new CRC32();
    sum.update(trace.getBytes(StandardCharsets.UTF_8));
    assertThat(trace)
        .contains("rumour", "bad luck", "-- kill", "-- pause", "RpcException", "heard=");
    assertThat(sum.getValue())
        .as("the pinned run of seed 7: whoever changes what a seed means, pins it anew")
        .isEqualTo(2087598577L);
  }
}
