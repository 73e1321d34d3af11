package dev.ordeal.harness.internal.reaper;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnershipTest {
  private final Ownership mine = Ownership.ofThisJvm();

  @Test
  void a_label_survives_a_round_trip() {
    assertThat(Ownership.parse(mine.toString())).isEqualTo(mine);
  }

  @Test
  void a_running_owner_is_not_gone() {
    assertThat(mine.ownerIsGone()).isFalse();
  }

  @Test
  void a_reused_pid_does_not_protect_an_orphan() {
    var self = mine.process();
    var before = new ProcessIdentity(self.pid(), self.start() - 1);
    assertThat(new Ownership(mine.machine(), before).ownerIsGone()).isTrue();
  }

  @Test
  void an_owner_on_another_machine_is_not_considered_gone() {
    var missing = new ProcessIdentity(Long.MAX_VALUE, 1);
    assertThat(new Ownership("elsewhere", missing).ownerIsGone()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "a/b/c", "//", "machine/1"})
  void an_unreadable_label_is_ignored(String label) {
    assertThat(Ownership.parse(label).ownerIsGone()).isFalse();
  }
}
