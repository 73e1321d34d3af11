package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import org.junit.jupiter.api.Test;

/**
 * Tests that isolation levels can be looked up by the names used in the literature, by database
 * products and by JDBC.
 */
class IsolationTest {

  @Test
  void each_is_found_by_its_word() {
    for (Isolation level : Isolation.values()) {
      assertThat(Isolation.named(level.word())).contains(level);
    }
  }

  @Test
  void usual_names_mean_the_same() {
    assertThat(Isolation.named("SI")).contains(Isolation.SNAPSHOT);
    assertThat(Isolation.named("Snapshot Isolation")).contains(Isolation.SNAPSHOT);
    assertThat(Isolation.named("PL-2")).contains(Isolation.READ_COMMITTED_ONLY);
    assertThat(Isolation.named("READ_COMMITTED")).contains(Isolation.READ_COMMITTED);
    assertThat(Isolation.named("rather safe")).isEmpty();
  }

  @Test
  void products_promise_other_things_by_the_same_name() {
    assertThat(Isolation.named("PostgreSQL repeatable read")).contains(Isolation.SNAPSHOT);
    assertThat(Isolation.named("Oracle serializable")).contains(Isolation.SNAPSHOT);
    assertThat(Isolation.named("MySQL repeatable read")).contains(Isolation.READ_COMMITTED_ONLY);
  }

  @Test
  void jdbc_names_those_of_the_standard() {
    assertThat(Isolation.ofJdbc(Connection.TRANSACTION_READ_UNCOMMITTED))
        .isEqualTo(Isolation.READ_UNCOMMITTED);
    assertThat(Isolation.ofJdbc(Connection.TRANSACTION_READ_COMMITTED))
        .isEqualTo(Isolation.READ_COMMITTED);
    assertThat(Isolation.ofJdbc(Connection.TRANSACTION_REPEATABLE_READ))
        .isEqualTo(Isolation.REPEATABLE_READ);
    assertThat(Isolation.ofJdbc(Connection.TRANSACTION_SERIALIZABLE))
        .isEqualTo(Isolation.SERIALIZABLE);
    assertThatThrownBy(() -> Isolation.ofJdbc(Connection.TRANSACTION_NONE))
        .hasMessageContaining("level must be an isolation level");
  }
}
