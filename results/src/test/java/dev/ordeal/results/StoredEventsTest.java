package dev.ordeal.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the events of runs in earlier formats hold everything that those runs stored. */
class StoredEventsTest {
  private static final Path STORED = Path.of("src/test/resources/stored");

  /**
   * A run with a user's nemesis. Its own fields are only read, and events do not keep their types.
   */
  private static final String OWN_NEMESIS = "2026-12-19T20.10.54.310Z";

  static List<Path> runs() throws IOException {
    try (var files = Files.walk(STORED)) {
      return files
          .filter(file -> file.endsWith("history.jsonl"))
          .map(Path::getParent)
          .filter(run -> !run.endsWith(OWN_NEMESIS))
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void each_op_of_the_nemesis_is_written_as_it_was_stored(Path run) {
    boolean hasRetiredFields = run.startsWith(STORED.resolve("format-14"));
    assertThat(Events.ops(StoredRun.open(run).history()))
        .isNotEmpty()
        .allSatisfy(op ->
            assertThat(rewritten(op))
                .hasToString((hasRetiredFields ? withoutRetiredFields(op) : op).toString()));
  }

  /** The controls of format 17 have replaced these fields, so no event writes them. */
  private static Op withoutRetiredFields(Op op) {
    if (!(op.value() instanceof Map<?, ?> stored)) {
      return op;
    }
    var fields = new LinkedHashMap<Object, Object>(stored);
    fields.keySet().removeAll(List.of("isolated", "background"));
    return op.withValue(fields);
  }

  /** The interpreter adds the id to a result, and the schedule adds the lateness. */
  private static Op rewritten(Op op) {
    var written = Objects.requireNonNull(EventCodec.decode(op)).value();
    var fields = new LinkedHashMap<String, Object>(written == null ? Map.of() : written);
    if (op.type().completes() && !EventCodec.id(op).isEmpty()) {
      fields.put("id", EventCodec.id(op).name());
    }
    return EventCodec.withLateness(
        op.withValue(fields.isEmpty() ? null : fields), EventCodec.lateness(op));
  }
}
