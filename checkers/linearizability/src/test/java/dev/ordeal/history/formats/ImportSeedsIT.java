package dev.ordeal.history.formats;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the randomized tests of the importer with many seeds. */
@Tag("benchmark")
class ImportSeedsIT {

  @Test
  void a_history_keeps_its_verdict_or_is_rejected_with_the_cause() throws IOException {
    MetamorphicImportTest.check(0, 6_000);
  }

  @Test
  void damaged_files_are_read_or_rejected() {
    ImportFuzzTest.fuzz(10_000);
  }
}
