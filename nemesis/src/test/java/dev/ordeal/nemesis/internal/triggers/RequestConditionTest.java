package dev.ordeal.nemesis.internal.triggers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Blocked;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Request;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.internal.triggers.RequestCondition.Poll;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The node db-1 is deposed, db-2 has replaced it, and db-3 leads another shard. */
class RequestConditionTest {
  private static final RequestCondition ROUTED = condition(true);
  private static final RequestCondition FORWARDED = condition(false);
  private static final Request TO_DEPOSED = puts("app-1", "db-1", 5);

  private static RequestCondition condition(boolean isSpread) {
    return new RequestCondition(
        "PUT", isSpread, List.of("db-1", "db-2", "db-3"), Optional.of("db-1"), List.of("db-3"));
  }

  private static Request puts(String from, String to, long count) {
    return new Request(new Link(from, to), "PUT", Role.COMMIT, true, count);
  }

  private static Poll poll(Request... seen) {
    return new Poll(List.of(seen), List.of());
  }

  /** Returns the receivers that count if one more request follows seven others on a link. */
  private static List<String> afterOneMore(RequestCondition condition, String from, String to) {
    return condition.receivers(
        poll(TO_DEPOSED, puts(from, to, 7)), poll(TO_DEPOSED, puts(from, to, 8)));
  }

  @Test
  void a_request_to_the_successor_counts() {
    assertThat(afterOneMore(ROUTED, "app-1", "db-2")).containsExactly("db-2");
    assertThat(afterOneMore(FORWARDED, "app-2", "db-2")).containsExactly("db-2");
  }

  @Test
  void another_shard_does_not_count_if_the_sender_routes_its_requests() {
    assertThat(afterOneMore(ROUTED, "app-1", "db-3")).isEmpty();
  }

  @Test
  void another_shard_counts_only_for_the_sender_that_has_left_the_deposed_leader() {
    assertThat(afterOneMore(FORWARDED, "app-1", "db-3")).containsExactly("db-3");
    assertThat(afterOneMore(FORWARDED, "app-2", "db-3")).isEmpty();
  }

  @Test
  void another_shard_counts_if_the_deposed_leader_never_received_the_request() {
    assertThat(ROUTED.receivers(poll(), poll(puts("app-1", "db-3", 1)))).containsExactly("db-3");
  }

  @Test
  void no_request_counts_until_the_call_to_the_deposed_leader_is_given_up() {
    var hung = new Blocked(TO_DEPOSED.link(), "PUT", "1");
    var retry = new Blocked(TO_DEPOSED.link(), "PUT", "2");
    var other = new Blocked(TO_DEPOSED.link(), "WATCH", "3");
    var first = new Poll(List.of(TO_DEPOSED), List.of(hung, other));
    var moved = List.of(TO_DEPOSED, puts("app-1", "db-2", 1));

    assertThat(ROUTED.receivers(first, new Poll(moved, List.of(hung)))).isEmpty();
    assertThat(ROUTED.receivers(first, new Poll(moved, List.of(retry, other))))
        .containsExactly("db-2");
  }

  @Test
  void earlier_requests_and_those_of_peers_or_to_the_deposed_leader_do_not_count() {
    var earlier = puts("app-1", "db-2", 3);
    assertThat(
            FORWARDED.receivers(poll(earlier), poll(earlier, TO_DEPOSED, puts("db-3", "db-2", 1))))
        .isEmpty();
  }
}
