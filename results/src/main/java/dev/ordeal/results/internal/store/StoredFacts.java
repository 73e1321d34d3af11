package dev.ordeal.results.internal.store;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.internal.EarlierFormats;
import dev.ordeal.results.run.internal.FactsJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Stores the facts of a run beside its history, and reads them for a recheck. */
public final class StoredFacts {
  private static final String FILE = "facts.json";

  private StoredFacts() {}

  /** Writes the facts into the directory of a run. */
  public static void write(Path directory, RecordedFacts facts) {
    AtomicFiles.write(directory.resolve(FILE), FactsJson.print(facts));
  }

  /** Returns the facts of a run of any format. */
  public static RecordedFacts read(StoredRun run) {
    RecordedFacts facts = recorded(run).orElseGet(() -> EarlierFormats.facts(run.conclusion()));
    return run.interruption()
        .map(why -> facts.interruptedBy(new Gap(Gap.Cause.INTERRUPTED, why)))
        .orElse(facts);
  }

  /** Returns the facts that the trial stored, if it did. */
  public static Optional<RecordedFacts> recorded(StoredRun run) {
    return Optional.of(run.directory().resolve(FILE)).filter(Files::exists).map(FactsJson::read);
  }
}
