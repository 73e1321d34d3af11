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
  void each_level_is_found_by_its_name() {
    for (Isolation level : Isolation.values()) {
      assertThat(Isolation.named(level.word())).contains(level);
    }
  }

  @Test
  void common_names_are_aliases() {
    assertThat(Isolation.named("SI")).contains(Isolation.SNAPSHOT);
    assertThat(Isolation.named("Snapshot Isolation")).contains(Isolation.SNAPSHOT);
    assertThat(Isolation.named("PL-2")).contains(Isolation.READ_COMMITTED_ONLY);
    assertThat(Isolation.named("READ_COMMITTED")).contains(Isolation.READ_COMMITTED);
    assertThat(Isolation.named("rather safe")).isEmpty();
  }

  @Test
  void the_same_level_name_has_different_guarantees_in_different_products() {
    assertThat(Isolation.named("PostgreSQL repeatable read")).contains(Isolation.SNAPSHOT);
    assertThat(Isolation.named("Oracle serializable")).contains(Isolation.SNAPSHOT);
    assertThat(Isolation.named("MySQL repeatable read")).contains(Isolation.READ_COMMITTED_ONLY);
  }

  @Test
  void jdbc_constants_map_to_the_standard_levels() {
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
