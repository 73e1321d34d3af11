package dev.ordeal.systems.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.nemesis.explore.Counterexample;
import dev.ordeal.systems.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures the CPU time that exploration needs to detect each mutant; see the manual.
 *
 * <ul>
 *   <li>{@code -Dordeal.mutants=REGEX} selects the mutants whose whole name matches. A test fails
 *       if none of its mutants matches, so run only {@code #mutants} or only {@code #held_out}.
 *   <li>{@code -Dordeal.mutants.seconds} sets the search time for each mutant.
 *   <li>{@code -Dordeal.mutants.techniques} selects the search's techniques: {@code swarm} (each
 *       run has its own few faults), {@code events} (faults are triggered by events), both with a
 *       comma between them, or {@code none}. The default is both.
 * </ul>
 */
@Tag("benchmark")
@Timeout(value = 12, unit = TimeUnit.HOURS)
class DetectionPowerTrial {
  @TempDir private Path folder;

  private static List<Mutant> selected(List<Mutant> mutants) {
    String some = System.getProperty("ordeal.mutants", ".*");
    var selected = mutants.stream().filter(mutant -> mutant.name().matches(some)).toList();
    assertThat(selected).as("mutants that match -Dordeal.mutants=" + some).isNotEmpty();
    return selected;
  }

  private List<Detection> explore(List<Mutant> mutants, Duration shrinking) throws IOException {
    var detections = new ArrayList<Detection>();
    for (Mutant mutant : selected(mutants)) {
      for (long seed : Seeds.configured(1).list()) {
        detections.add(Detection.of(mutant, seed, shrinking, folder));
      }
    }
    return detections;
  }

  @Test
  void mutants() throws IOException {
    assertDetected(explore(Mutant.all(), Duration.ZERO));
  }

  @Test
  void held_out() throws IOException {
    assertDetected(explore(Mutant.heldOut(), Duration.ZERO));
  }

  private static void assertDetected(List<Detection> detections) throws IOException {
    detections.stream()
        .collect(
            Collectors.groupingBy(one -> one.mutant().system(), TreeMap::new, Collectors.toList()))
        .forEach(DetectionPowerTrial::summarise);
    detections.stream()
        .collect(Collectors.groupingBy(one -> one.mutant().isPublished() ? "published" : "own"))
        .forEach(DetectionPowerTrial::summarise);
    summarise("all", detections);
    assertThat(detections.stream().filter(one -> !one.isFound()).map(one -> one.mutant().name()))
        .as("mutants that were missed; the manual lists those that may be")
        .isSubsetOf(recordedMisses());
  }

  /** Returns the names in the manual's table of missed mutants. */
  private static List<String> recordedMisses() throws IOException {
    return Files.readAllLines(Path.of("../docs/project/detection-power.md")).stream()
        .dropWhile(line -> !line.equals("| system | missed mutants |"))
        .takeWhile(line -> line.startsWith("|"))
        .flatMap(line -> Pattern.compile("`(.+?)`").matcher(line).results().skip(1))
        .map(name -> name.group(1))
        .toList();
  }

  /** Prints a row of the summary. A miss counts with its whole budget. */
  private static void summarise(String system, List<Detection> detections) {
    var seconds = detections.stream().map(Detection::seconds).sorted().toList();
    System.out.printf(
        Locale.ROOT,
        "| `%s` | %d of %d | %.1f s | %.1f s |%n",
        system,
        detections.stream().filter(Detection::isFound).count(),
        detections.size(),
        seconds.get(seconds.size() / 2),
        seconds.get(seconds.size() - 1));
  }

  static List<String> systems() throws IOException {
    return selected(Mutant.all()).stream().map(Mutant::system).distinct().toList();
  }

  @ParameterizedTest
  @MethodSource("systems")
  void correct_systems(String system) {
    var programs = Systems.named(system, Explorations.options(system));
    for (long seed : Seeds.configured(1).list()) {
      var result =
          Detection.exploration(system, system, programs, seed, folder).run(Detection.budget(600));
      System.out.println(result.text());
      result.assertValid();
    }
  }

  @Test
  void shrinking() throws IOException, InterruptedException {
    var sizes = new ArrayList<Integer>();
    var replays = new ArrayList<String>();
    for (Detection detection : explore(Mutant.all(), Duration.ofSeconds(45))) {
      for (Counterexample found : detection.result().counterexample().stream().toList()) {
        System.out.println(
            found
                .text()
                .lines()
                .filter(line -> line.contains("shrunk "))
                .findFirst()
                .orElseThrow());
        sizes.add(found.plan().steps().size());
        replays.add(detection.mutant().name() + " " + TrialAccess.again(found.shrunk().trial()));
      }
    }
    sizes.sort(null);
    System.out.println("faults after shrinking: " + sizes);
    assertThat(Replay.inSecondJvm(Files.write(folder.resolve("replays"), replays)))
        .as("failures that a second JVM did not reproduce")
        .isZero();
    assertThat(sizes.get(sizes.size() / 2)).as("median").isLessThanOrEqualTo(3);
  }
}
