package dev.ordeal.harness.internal.disks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FuseDisksTest {
  private static final String LMDB = "LmdbNativeException$ConstantDerivedException: No such device";

  @Test
  void a_failed_file_mapping_on_an_old_kernel_is_explained() {
    assertThat(FuseDisks.hint(LMDB, false))
        .contains("it memory-maps files", "Linux 6.6", System.getProperty("os.version"));
  }

  @Test
  void other_failures_and_newer_kernels_are_not_blamed_for_it() {
    assertThat(FuseDisks.hint(LMDB, true)).isEmpty();
    assertThat(FuseDisks.hint("No such device or address", false)).isEmpty();
    assertThat(FuseDisks.hint("Connection refused", false)).isEmpty();
  }
}
