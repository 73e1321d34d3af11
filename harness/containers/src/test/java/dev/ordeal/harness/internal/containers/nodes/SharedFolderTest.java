package dev.ordeal.harness.internal.containers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharedFolderTest {

  @Test
  void an_engine_without_access_to_local_files_is_reported_with_the_missing_feature() {
    var refusal =
        "Status 400: {\"message\":\"invalid mount config for type \\\"bind\\\": bind source path"
            + " does not exist: /tmp/data/n1\"}";
    assertThat(SharedFolder.unseen(refusal))
        .hasValueSatisfying(why ->
            assertThat(why).contains("/tmp/data/n1", "an engine on this machine", ".withDisks()"));
    assertThat(SharedFolder.unseen("no space left on device")).isEmpty();
  }
}
