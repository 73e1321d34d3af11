package dev.ordeal.harness.internal.reaper;

import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Removes the System V segment of a killed PostgreSQL; macOS allows only 32 segments. Unlike {@link
 * SharedMemory}, this needs no procfs and no live process: the server's lock file names the key and
 * the id, and both must still match.
 */
public final class PostgresSegments implements Cleanup {
  private static final int SEGMENT_LINE = 6;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Creates the cleanup; the reaper uses this constructor too. */
  public PostgresSegments() {}

  /** A segment, in the notation of {@code ipcs}. */
  record Segment(String key, String id) {
    static Optional<Segment> ofLockFile(List<String> lines) {
      return lines.stream()
          .skip(SEGMENT_LINE)
          .findFirst()
          .filter(line -> line.matches(" *\\d+ +\\d+"))
          .map(line -> line.strip().split(" +", -1))
          .map(cells ->
              new Segment("0x%08x".formatted(new BigInteger(cells[0]).intValue()), cells[1]));
    }

    /** Linux lists the key and the id; macOS lists {@code m}, the id and the key. */
    boolean isIn(String ipcs) {
      String row = "(%1$s +%2$s|m *%2$s +%1$s) .*".formatted(key, id);
      return ipcs.lines().anyMatch(line -> line.matches(row));
    }
  }

  /** Removes the segment of the server that ran in a data directory, and has ended. */
  @Override
  public void clean(String directory) {
    Path lock = Path.of(directory, "postmaster.pid");
    if (!Platform.current().missing("ipcs", "ipcrm").isEmpty() || !Files.exists(lock)) {
      return;
    }
    try {
      var segment = Segment.ofLockFile(Files.readAllLines(lock, StandardCharsets.ISO_8859_1));
      if (segment.isPresent()
          && segment.get().isIn(Command.run(TIMEOUT, List.of("ipcs", "-m")).output())) {
        Command.run(TIMEOUT, List.of("ipcrm", "-m", segment.get().id()));
      }
    } catch (IOException failure) {
      System.getLogger(getClass().getName())
          .log(
              System.Logger.Level.WARNING, "cannot remove the segment of " + lock + ": " + failure);
    }
  }
}
