package dev.ordeal.toxiproxy.proxy.internal.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallTableTest {
  private final CallTable table = new CallTable();
  private final SqlSession session = new SqlSession();

  private Call send(String... statements) {
    var calls =
        Stream.of(statements).map(one -> session.execute(SqlStatement.parse(one, false))).toList();
    calls.forEach(table::add);
    return calls.get(calls.size() - 1);
  }

  @Test
  void free_text_collapses_into_a_name_that_still_matches() {
    table.add(HttpCalls.ofLine("GET /stock HTTP/1.1"));
    "abcdefghijklmnopqrstuvwxyz"
        .chars()
        .forEach(one -> table.add(HttpCalls.ofLine("GET /users/" + (char) one + " HTTP/1.1")));

    assertThat(table.rows().keySet()).containsExactly("GET /stock", "GET /users/X");
    assertThat(table.rows().values()).extracting(CallTable.Row::count).containsExactly(1L, 26L);
    assertThat(HttpCalls.ofLine("GET /users/ann HTTP/1.1").hasName("GET /users/X")).isTrue();
    assertThat(HttpCalls.ofLine("GET /stock HTTP/1.1").hasName("GET /users/X")).isFalse();
  }

  private void start() {
    for (int i = 0; i < 100; i++) {
      send("select * from table_" + (char) ('a' + i / 10) + (char) ('a' + i % 10));
    }
  }

  @Test
  void neither_a_start_nor_a_restart_uses_up_the_names_of_the_load() {
    start();
    table.beginLoad();
    send("select * from users", "select * from table_aa");
    start();
    Call late = send("select * from users");

    assertThat(table.nameOf(late)).isEqualTo("SELECT users");
    assertThat(table.rows())
        .hasEntrySatisfying("SELECT users", row -> assertThat(row.count()).isEqualTo(2))
        .containsKey("SELECT table_aa");
  }

  @Test
  void a_name_keeps_the_time_of_its_first_request() {
    send("insert into a");
    long first = table.rows().values().iterator().next().first();
    table.beginLoad();
    send("insert into b", "insert into a");

    assertThat(table.rows())
        .hasEntrySatisfying("INSERT a", row -> assertThat(row.first()).isEqualTo(first));
  }

  @Test
  void only_the_first_write_begins_a_transaction() {
    send("begin", "insert into b", "insert into a", "insert into b", "commit");

    assertThat(table.rows().entrySet())
        .filteredOn(
            one -> one.getValue().role() == Call.Role.WRITE && !one.getValue().alwaysFollowsWrite())
        .extracting(Map.Entry::getKey)
        .containsExactly("INSERT b");
  }
}
