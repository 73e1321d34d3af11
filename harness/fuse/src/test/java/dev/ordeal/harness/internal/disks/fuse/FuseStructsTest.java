package dev.ordeal.harness.internal.disks.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

class FuseStructsTest {
  private static final int INIT_EXT = 1 << 30;

  /** Returns a request with a {@code struct fuse_init_in}, which has four fields in old kernels. */
  private static Request init(int... words) {
    var body = ByteBuffer.allocate(4 * words.length).order(ByteOrder.LITTLE_ENDIAN);
    for (int word : words) {
      body.putInt(word);
    }
    return new Request(Opcode.INIT, 1, 0, 0, 0, 0, body);
  }

  @Test
  void the_kernel_reports_whether_it_can_map_uncached_files() {
    assertThat(FuseStructs.mapsFiles(init(7, 39, 0, INIT_EXT, 0b1_0110))).as("Linux 6.6").isTrue();
    assertThat(FuseStructs.mapsFiles(init(7, 38, 0, INIT_EXT, 0b0_0110))).as("Linux 6.1").isFalse();
    assertThat(FuseStructs.mapsFiles(init(7, 34, 0, 0b1))).as("Linux 5.15").isFalse();
  }
}
