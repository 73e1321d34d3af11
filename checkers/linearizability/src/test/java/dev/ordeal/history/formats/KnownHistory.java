package dev.ordeal.history.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.CasRegister;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.history.Corpora;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.Op.Type;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A history file whose linearizability verdict is known: one row of a {@code VERDICTS.tsv}. */
record KnownHistory(Path file, String modelName, Validity verdict) {
  static List<KnownHistory> in(Path directory) throws IOException {
    return Corpora.rows(directory).stream()
        .map(row ->
            new KnownHistory(
                directory.resolve(row.get(0)),
                row.get(1),
                Validity.valueOf(row.get(2).toUpperCase(Locale.ROOT))))
        .toList();
  }

  Model<?> model() {
    return switch (modelName) {
      case "cas-register(init 0)" -> CasRegister.ofKnossos(0);
      case "cas-register(init nil)" -> Models.named("cas-register").orElseThrow();
      default -> Models.named(isKeyValue() ? "key-value-store" : modelName).orElseThrow();
    };
  }

  /** Asserts the known verdict. A history without a successful operation is inconclusive. */
  void assertVerdict() throws IOException {
    var history = history();
    boolean evidence = history.clientOps().anyMatch(op -> op.type() == Type.OK);
    assertThat(Linearizable.of(model()).check(history).validity())
        .isEqualTo(evidence ? verdict : Validity.UNKNOWN);
  }

  /** Asserts that every format that can express the history prints and parses it unchanged. */
  void assertRoundTrips() throws IOException {
    var history = history();
    assertThat(JepsenEdn.parse(JepsenEdn.print(history))).isEqualTo(history);
    assertThat(History.parse(history.toString())).isEqualTo(history);
    if (isKeyValue()) {
      assertThat(PorcupineKv.parse(PorcupineKv.print(history))).isEqualTo(history);
    }
  }

  private boolean isKeyValue() {
    return file.getParent().endsWith("porcupine-kv");
  }

  private History history() throws IOException {
    try (var in = Files.newInputStream(file)) {
      return HistoryFormat.readAny(in, Limits.standard());
    }
  }
}
