package dev.ordeal.history.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.history.Corpora;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that histories recorded by other projects get their known verdicts and survive conversion
 * between the history formats.
 */
@Corpora.ThirdParty
@Tag("ci")
class ThirdPartyCorporaTest {
  static List<KnownHistory> known() throws IOException {
    return KnownHistory.in(Corpora.thirdParty());
  }

  static List<KnownHistory> etcd() throws IOException {
    return known().stream().filter(k -> k.file().getParent().endsWith("porcupine-etcd")).toList();
  }

  @Test
  void the_corpora_have_many_valid_and_many_invalid_histories() throws IOException {
    assertThat(known()).filteredOn(k -> k.verdict() == Validity.VALID).hasSizeGreaterThan(30);
    assertThat(known()).filteredOn(k -> k.verdict() == Validity.INVALID).hasSizeGreaterThan(30);
  }

  @ParameterizedTest
  @MethodSource("known")
  void a_history_gets_its_known_verdict(KnownHistory known) throws IOException {
    known.assertVerdict();
  }

  @ParameterizedTest
  @MethodSource("known")
  void a_history_survives_conversion(KnownHistory known) throws IOException {
    known.assertRoundTrips();
  }

  @ParameterizedTest
  @MethodSource("etcd")
  void an_etcd_log_keeps_its_verdict_if_a_failed_cas_counts_as_a_result(KnownHistory known)
      throws IOException {
    try (var in = Files.newInputStream(known.file())) {
      var options = ImportOptions.standard().withFailedCasAsAnswer();
      var history = HistoryFormat.readAny(in, options).history();
      assertThat(Linearizable.of(known.model()).check(history).validity())
          .isEqualTo(known.verdict());
    }
  }
}
