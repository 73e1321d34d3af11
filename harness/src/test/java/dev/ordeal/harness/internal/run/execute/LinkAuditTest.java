package dev.ordeal.harness.internal.run.execute;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which silenced connections are worth a note. */
class LinkAuditTest {
  @Test
  void only_requests_that_have_waited_for_a_while_are_noted() {
    var link = new Link("app", "db");
    assertThat(LinkAudit.hung(Map.of(link, List.of(ofSeconds(1))))).isEmpty();
    assertThat(LinkAudit.hung(Map.of(link, List.of(ofSeconds(1), ofSeconds(9), ofSeconds(4)))))
        .singleElement()
        .asString()
        .contains(": 2 on app->db for up to 9 s.");
  }
}
