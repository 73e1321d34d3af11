package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OmissionsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "dependencies-of app exempting pay ! HTTP errors were left out",
        "sweep app ! The sweep does not target n3, n4, n5."
      })
  void a_plan_states_what_it_leaves_out(String plan, String note) throws IOException {
    var notes = new ArrayList<String>();
    try (var world = new World(folder.resolve("world"))) {
      Plan.parse(plan).fittedTo(SimulatedServices.of(world, Duration.ZERO), notes::add);
    }

    assertThat(notes).singleElement().asString().startsWith(note);
  }
}
