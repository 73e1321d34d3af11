package dev.ordeal.systems.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.simulator.KeyClient;
import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the Raft rules, named as in the Raft paper and thesis. Each test scripts a scenario that
 * goes wrong without one rule and that random faults would rarely produce.
 */
class RaftStepsTest {

  @Test
  void each_server_votes_for_at_most_one_candidate_in_a_term() {
    var server = OneServer.passive("raft");
    assertThat(server.votes("n2", 1, 0, 0)).isTrue();
    assertThat(server.votes("n3", 1, 0, 0)).isFalse();
    assertThat(server.votes("n2", 1, 0, 0)).isTrue();
    assertThat(server.votes("n3", 2, 0, 0)).isTrue();
  }

  @Test
  void a_vote_is_persistent() {
    var server = OneServer.passive("raft");
    assertThat(server.votes("n2", 1, 0, 0)).isTrue();
    server.restart();
    assertThat(server.votes("n3", 1, 0, 0)).isFalse();
    assertThat(server.votes("n2", 1, 0, 0)).isTrue();
  }

  @Test
  void a_vote_is_denied_to_a_candidate_whose_log_is_less_up_to_date() {
    var server = OneServer.passive("raft");
    server.append("n2", 2, 0, 0, 0, 1, 2, 2);
    assertThat(server.votes("n3", 3, 9, 1)).as("longer, but of an older term").isFalse();
    assertThat(server.votes("n3", 3, 2, 2)).as("shorter").isFalse();
    assertThat(server.votes("n3", 3, 3, 2)).as("the same").isTrue();
    assertThat(server.votes("n4", 4, 1, 3)).as("shorter, but of a later term").isTrue();
  }

  @Test
  void a_follower_rejects_entries_if_it_lacks_the_previous_one() {
    var server = OneServer.passive("raft");
    assertThat(server.append("n2", 1, 1, 1, 0, 1)).containsEntry("ok", false);
    server.append("n2", 1, 0, 0, 0, 1);
    assertThat(server.append("n3", 2, 1, 2, 0, 2)).containsEntry("ok", false);
    assertThat(server.terms()).containsExactly(1L);
  }

  @Test
  void a_follower_deletes_entries_that_conflict_and_all_that_follow() {
    var server = OneServer.passive("raft");
    server.append("n2", 1, 0, 0, 0, 1, 1, 1);
    server.append("n3", 2, 1, 1, 0, 2);
    assertThat(server.terms()).containsExactly(1L, 2L);
    server.restart();
    assertThat(server.terms()).containsExactly(1L, 2L);
  }

  @Test
  void a_late_message_deletes_nothing_that_does_not_conflict() {
    var server = OneServer.passive("raft");
    server.append("n2", 1, 0, 0, 0, 1, 1, 1);
    assertThat(server.append("n2", 1, 0, 0, 0, 1)).containsEntry("match", 1L);
    assertThat(server.terms()).containsExactly(1L, 1L, 1L);
  }

  /** The rest of the follower's log may come from an old leader and never be committed. */
  @Test
  void a_follower_commits_no_more_than_the_leader_is_known_to_have() {
    var server = OneServer.passive("raft");
    server.append("n2", 1, 0, 0, 0, 1, 1, 1);
    server.append("n3", 2, 1, 1, 3);
    assertThat(server.commit()).isEqualTo(1);
  }

  @Test
  void a_stale_leader_is_rejected() {
    var server = OneServer.passive("raft");
    server.append("n3", 2, 0, 0, 0, 2);
    server.forget();
    server.sendMessage(
        "n2",
        "type",
        "append",
        "term",
        1L,
        "round",
        1L,
        "after",
        0L,
        "after-term",
        0L,
        "commit",
        0L,
        "entries",
        List.of(Bodies.of("term", 1L)));
    assertThat(server.lastSent("n2", "outdated")).containsEntry("term", 2L);
    assertThat(server.terms()).containsExactly(2L);
  }

  @Test
  void entries_are_durable_before_a_follower_acknowledges_them() {
    var server = OneServer.passive("raft");
    server.simulator.filter((from, to, body) -> {
      if (from.equals("n1")) {
        server.simulator.after(
            Duration.ZERO, () -> server.simulator.powerLoss("n1", record -> false));
      }
      return false;
    });
    server.sendMessage(
        "n2",
        "type",
        "append",
        "term",
        1L,
        "round",
        1L,
        "after",
        0L,
        "after-term",
        0L,
        "commit",
        0L,
        "entries",
        List.of(Bodies.of("term", 1L)));
    server.simulator.start("n1");
    assertThat(server.terms()).containsExactly(1L);
  }

  @Test
  void a_snapshot_deletes_no_entries_that_follow_what_it_covers() {
    var server = OneServer.passive("raft");
    server.append("n2", 1, 0, 0, 0, 1, 1, 1);
    var about = Bodies.of("last", 2L, "term", 1L, "version", 0L, "members", List.of("n1", "n2"));
    assertThat(
            server.request(
                "n2",
                "appended",
                "type",
                "install",
                "term",
                1L,
                "round",
                1L,
                "about",
                about,
                "offset",
                0L,
                "items",
                List.of(),
                "whole",
                true))
        .containsEntry("match", 2L);
    assertThat(server.terms()).containsExactly(1L, 1L, 1L);
    assertThat(server.commit()).isEqualTo(2);
  }

  /**
   * Figure 8 of the paper: a majority has the entry, but another leader could still overwrite it.
   */
  @Test
  void a_leader_commits_by_counting_replicas_only_entries_of_its_own_term() {
    var server = OneServer.electingSoon("raft");
    server.append("n2", 1, 0, 0, 0, 1);
    server.elect();
    server.acknowledge(1, "n2", "n3");
    assertThat(server.commit()).isZero();
    server.acknowledge(2, "n2", "n3");
    assertThat(server.commit()).isEqualTo(2);
  }

  @Test
  void a_leader_serves_a_read_only_after_a_majority_has_confirmed_it() {
    var server = OneServer.electingSoon("raft");
    server.elect();
    server.acknowledge(1, "n2", "n3");
    var client = new KeyClient(server.simulator, "c1", "n1");
    long read = client.send("type", "read", "key", "k");
    server.simulator.run(Duration.ofMillis(20));
    server.acknowledge(1, "n2");
    assertThat(client.response(read)).isEmpty();
    server.acknowledge(1, "n3");
    assertThat(client.await(read)).containsEntry("type", "read_ok");
  }

  /** Until then, the leader does not know what its predecessor committed. */
  @Test
  void a_leader_serves_no_read_before_it_has_committed_an_entry_of_its_term() {
    var server = OneServer.electingSoon("raft");
    server.append("n2", 1, 0, 0, 0, 1);
    server.elect();
    var client = new KeyClient(server.simulator, "c1", "n1");
    long read = client.send("type", "read", "key", "k");
    server.simulator.run(Duration.ofMillis(20));
    server.acknowledge(1, "n2", "n3");
    assertThat(client.response(read)).isEmpty();
    server.acknowledge(2, "n2", "n3");
    assertThat(client.await(read)).containsEntry("type", "read_ok");
  }

  @Test
  void a_leader_without_contact_to_a_majority_steps_down() {
    var server = OneServer.electingSoon("raft");
    server.elect();
    for (int i = 0; i < 60; i++) {
      server.simulator.run(Duration.ofMillis(20));
      server.acknowledge(1, "n2");
    }
    assertThat(server.node().leads()).isFalse();
  }

  @Test
  void a_returning_node_with_a_later_term_gets_no_pre_vote_while_there_is_a_leader() {
    var server = OneServer.passive("raft");
    server.append("n2", 1, 0, 0, 0, 1);
    assertThat(server.wouldVote("n3", 9, 1, 1)).isFalse();
    assertThat(server.node().server().term.number()).isEqualTo(1);
  }

  /** Otherwise two active configurations could have disjoint majorities (thesis, section 4.1). */
  @Test
  void a_leader_changes_no_members_before_it_has_committed_an_entry_of_its_term() {
    var server = OneServer.electingSoon("raft");
    server.elect();
    var client = new KeyClient(server.simulator, "c1", "n1");
    long leave = client.send("type", "leave", "node", "n5");
    server.simulator.run(Duration.ofMillis(60));
    assertThat(server.node().server().members()).contains("n5");
    server.acknowledge(1, "n2", "n3");
    server.simulator.run(Duration.ofMillis(60));
    assertThat(server.node().server().members()).doesNotContain("n5");
    server.acknowledge(2, "n2", "n3");
    assertThat(client.await(leave)).containsEntry("type", "leave_ok").containsEntry("version", 2L);
  }

  @Test
  void members_change_one_at_a_time() {
    var server = OneServer.electingSoon("raft");
    server.elect();
    server.acknowledge(1, "n2", "n3");
    var client = new KeyClient(server.simulator, "c1", "n1");
    client.send("type", "leave", "node", "n5");
    client.send("type", "leave", "node", "n4");
    server.simulator.run(Duration.ofMillis(60));
    assertThat(server.node().server().members()).hasSize(4);
    server.acknowledge(2, "n2", "n3");
    server.simulator.run(Duration.ofMillis(60));
    assertThat(server.node().server().members()).hasSize(3);
  }

  /** The server may have been replaced by an empty one in the meantime. */
  @Test
  void old_acknowledgements_of_a_server_do_not_count_after_it_rejoins() {
    var server = OneServer.electingSoon("raft");
    server.elect();
    server.acknowledge(1, "n2", "n3");
    var client = new KeyClient(server.simulator, "c1", "n1");
    client.send("type", "leave", "node", "n5");
    server.simulator.run(Duration.ofMillis(20));
    server.acknowledge(2, "n2", "n3", "n5");
    client.send("type", "join", "node", "n5");
    server.simulator.run(Duration.ofMillis(10));
    server.acknowledge(2, "n2", "n3");
    assertThat(server.node().server().members()).doesNotContain("n5");
    server.simulator.run(Duration.ofMillis(30));
    server.acknowledge(2, "n5");
    assertThat(server.node().server().members()).contains("n5");
  }

  @Test
  void a_leader_goes_back_to_where_a_followers_log_matches() {
    var server = OneServer.electingSoon("raft");
    server.append("n2", 1, 0, 0, 0, 1, 1, 1);
    server.elect();
    for (long after = 3; after > 0; after--) {
      long refused = after;
      var message =
          server.sent("n2", "append").stream()
              .filter(one -> one.get("after").equals(refused))
              .findFirst();
      assertThat(message).as("entries after %d", after).isPresent();
      server.respond("n2", message.get(), false, after - 1);
    }
    server.respond("n2", server.lastSent("n2", "append"), true, 4);
    server.acknowledge(4, "n3");
    assertThat(server.commit()).isEqualTo(4);
  }

  /**
   * The leader crashes between the commit and its response, and the command is resent to the next
   * leader.
   */
  @Test
  void a_command_submitted_to_two_leaders_is_applied_once() {
    var simulator = new Simulator(5, 5, Systems.named("raft", Map.of()));
    simulator.run(Duration.ofSeconds(1));
    String leader =
        Stream.of("n1", "n2", "n3", "n4", "n5")
            .filter(node -> simulator.program(node).leads())
            .findFirst()
            .orElseThrow();
    var client = new KeyClient(simulator, "c1", leader.equals("n1") ? "n2" : "n1");
    client.write("k", 1L);
    simulator.filter((from, to, body) -> !Simulator.is(body, "told"));
    long cas = client.send("type", "cas", "key", "k", "from", 1L, "to", 2L);
    simulator.run(Duration.ofMillis(100));
    simulator.kill(leader);
    simulator.filter((from, to, body) -> true);
    assertThat(client.await(cas)).containsEntry("type", "cas_ok");
    assertThat(client.read("k")).isEqualTo(2L);
  }
}
