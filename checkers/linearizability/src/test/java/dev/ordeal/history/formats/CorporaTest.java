package dev.ordeal.history.formats;

import dev.ordeal.history.Corpora;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that Ordeal's own history files get their known verdicts and survive conversion. */
class CorporaTest {
  static List<KnownHistory> known() throws IOException {
    return KnownHistory.in(Corpora.OWN);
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
}
