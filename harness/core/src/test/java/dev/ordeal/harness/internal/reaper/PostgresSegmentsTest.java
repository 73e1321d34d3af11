package dev.ordeal.harness.internal.reaper;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresSegmentsTest {
  @ParameterizedTest
  @CsvSource({
    "'  5432001     65536', m  65536 0x0052e2c1 --rw------- me staff, true",
    "'  5432001     65536', 0x0052e2c1 65536      me 600 56 0, true",
    "'18446744073709551614 7', m 7 0xfffffffe --rw------- me staff, true",
    "'  5432001     65536', m  65536 0x0052e2c2 --rw------- me staff, false",
    "'  5432001     65536', m 165536 0x0052e2c1 --rw------- me staff, false",
    "'  5432001      6553', 0x0052e2c1 65536      me 600 56 0, false",
    "'', 0x00000000 0 me 600 56 0, false"
  })
  void a_segment_is_ours_only_if_key_and_id_match(String line, String ipcs, boolean isOurs) {
    var segment =
        PostgresSegments.Segment.ofLockFile(List.of("1", "/pg", "2", "5432", "", "", line));

    assertThat(segment.filter(one -> one.isIn(ipcs)).isPresent()).isEqualTo(isOurs);
  }
}
