package dev.ordeal.harness.internal.disks.fuse;

import dev.ordeal.harness.cluster.DiskEvidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the commands that the test JVM sends to the FUSE server process to control disk faults.
 * Each command is one line with a verb, the name of a volume (one node's disk), and arguments.
 */
final class Control {
  private final Volumes volumes;
  private final Server server;

  Control(Volumes volumes, Server server) {
    this.volumes = volumes;
    this.server = server;
  }

  /** Executes a command. Returns {@code ok} with any result, or {@code error} with a reason. */
  String obey(String line) {
    try {
      var cached = new ArrayList<Long>();
      String response;
      synchronized (volumes) {
        response = obey(line.split(" ", 5), cached);
      }
      cached.forEach(id -> server.dropCached().accept(id));
      return ("ok " + response).strip();
    } catch (RuntimeException refused) {
      return "error " + String.valueOf(refused.getMessage()).replace('\n', ' ');
    }
  }

  private String obey(String[] words, List<Long> cached) {
    var volume = volumes.volume(words[1]);
    var faults = volume.faults();
    switch (words[0]) {
      case "lose" -> losePower(volume, null);
      case "tear" -> losePower(volume, Long.parseLong(words[2]));
      case "full" -> faults.full(words[2].equals("on"));
      case "fail" -> faults.failSync(words[2].equals("on"));
      case "slow" -> {
        var delay = Duration.ofNanos(Long.parseLong(words[2]));
        boolean isShorter = delay.compareTo(faults.syncDelay()) < 0;
        faults.syncDelay(delay);
        if (isShorter) {
          server.syncs().endAll(volume);
        }
      }
      case "hold" ->
          faults.hold(new Faults.Hold(Boolean.parseBoolean(words[2]), Long.parseLong(words[3])));
      case "waiting" -> {
        return server.syncs().waiting(volume);
      }
      case "pass" -> server.syncs().pass(volume);
      case "read" -> faults.readSpeed(Long.parseLong(words[2]));
      case "heal" -> {
        faults.heal();
        server.syncs().endAll(volume);
      }
      case "flip" -> {
        return flip(volume, words, cached);
      }
      case "mend" -> {
        return repair(volume, cached);
      }
      case "written" -> {
        return Long.toString(volume.bytesWritten());
      }
      case "evidence" -> {
        return line(volume.counts().evidence());
      }
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    }
    return "";
  }

  /** Formats the counters in the order of the record's components. */
  private static String line(DiskEvidence e) {
    return LongStream.of(
            e.powerLosses(),
            e.writesLost(),
            e.bytesLost(),
            e.namesLost(),
            e.writesTorn(),
            e.bytesFlipped(),
            e.flippedBytesRead(),
            e.writesRefused(),
            e.syncsSlowed(),
            e.syncsFailed())
        .mapToObj(Long::toString)
        .collect(Collectors.joining(" "));
  }

  private void losePower(Volume volume, @Nullable Long tornBy) {
    server.syncs().dropAll(volume);
    volume.losePower(tornBy);
  }

  private static String flip(Volume volume, String[] words, List<Long> cached) {
    var rot = new BitRot(volume, words[4], Long.parseLong(words[3]));
    int flipped = rot.flip(Integer.parseInt(words[2]));
    volume.counts().flipped(flipped);
    rot.hit().forEach(file -> cached.add(file.id()));
    return Integer.toString(flipped);
  }

  private static String repair(Volume volume, List<Long> cached) {
    int repaired = 0;
    for (RegularFile file : volume.files().values()) {
      int bytes = file.repair();
      repaired += bytes;
      if (bytes > 0) {
        cached.add(file.id());
      }
    }
    return Integer.toString(repaired);
  }
}
