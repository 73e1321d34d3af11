package dev.ordeal.results.internal.experiments;

import dev.ordeal.history.History;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files of one session.
 *
 * @param history empty if it cannot be read
 */
public record SessionRun(
    int number, RunInfo info, History history, Optional<Conclusion> conclusion, Path directory) {}
