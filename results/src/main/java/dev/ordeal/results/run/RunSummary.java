package dev.ordeal.results.run;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A one-line summary of a stored run.
 *
 * @param trial the name of the trial's directory
 * @param time the name of the run's directory
 * @param outcome an {@linkplain Outcome#word outcome}, or {@code incomplete}, {@code corrupt},
 *     {@code unfinished} or {@code empty}
 * @param seed the seed, if it can be read
 * @param operations the number of operations, if known
 * @param faults the number of injected faults, if known
 * @param length the time from the start to the verdict; empty if there is no verdict
 * @param anomaly the name of the first anomaly; empty if there is none
 * @param again the command that reproduces the run; empty if unknown
 */
public record RunSummary(
    String trial,
    String time,
    String outcome,
    OptionalLong seed,
    OptionalLong operations,
    OptionalLong faults,
    Optional<Duration> length,
    String anomaly,
    String again) {}
