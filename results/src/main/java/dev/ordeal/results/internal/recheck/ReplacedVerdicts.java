package dev.ordeal.results.internal.recheck;

import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.internal.RunJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;

/** Keeps the verdicts that rechecks replace, numbered from {@code verdict.1.json}, the oldest. */
public final class ReplacedVerdicts {
  private ReplacedVerdicts() {}

  /** Returns the first conclusion that was stored for a run, which is normally the trial's. */
  public static Optional<Conclusion> original(StoredRun run) {
    Path first = file(run, 1);
    return Files.exists(first) ? Optional.of(RunJson.readConclusion(first)) : run.conclusion();
  }

  /**
   * Copies the run's verdict, if it has one, and returns the copy. A copy gets its name only when
   * it is complete, and is never overwritten.
   */
  public static Optional<Path> keep(StoredRun run) {
    Path current = run.directory().resolve("verdict.json");
    if (!Files.exists(current)) {
      return Optional.empty();
    }
    Path draft = current.resolveSibling(".verdict." + UUID.randomUUID());
    try {
      try {
        Files.write(
            draft,
            Files.readAllBytes(current),
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.SYNC);
        int number = 1;
        while (Files.exists(file(run, number))) {
          number++;
        }
        return Optional.of(Files.move(draft, file(run, number)));
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          current + " cannot be copied, so it was not replaced: " + e, e);
    }
  }

  private static Path file(StoredRun run, int number) {
    return run.directory().resolve("verdict." + number + ".json");
  }
}
