package dev.ordeal.systems;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.ordeal.systems.Library.Compiled.CLASSES;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests that the main code waits for events, and takes its time and randomness from a trial. */
abstract class CallRules {
  /** The reaper sleeps as a last resort against hanging, in a process that no test waits for. */
  @Test
  void only_the_reaper_sleeps() {
    noClasses()
        .that()
        .haveNameNotMatching(".*\\.Reaper")
        .should()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callMethod(Thread.class, "sleep", Duration.class)
        .check(CLASSES);
  }

  @Test
  void only_the_clock_of_a_real_node_reads_the_wall_clock() {
    noClasses()
        .that()
        .haveNameNotMatching(".*\\.(SkewedClock|agent\\.Hook)")
        .should()
        .callMethod(System.class, "currentTimeMillis")
        .check(CLASSES);
  }

  /** Two JVMs with one seed must choose different ports, and no seed repeats a node's timing. */
  @Test
  void randomness_has_a_seed_except_for_ports_and_samples() {
    noClasses()
        .that()
        .haveNameNotMatching(".*\\.(PortBlocks|Sampler)")
        .should()
        .callConstructor(Random.class)
        .orShould()
        .callMethod(ThreadLocalRandom.class, "current")
        .check(CLASSES);
  }

  @Test
  void every_package_is_null_marked() {
    assertThat(CLASSES.stream().map(JavaClass::getPackage).distinct())
        .filteredOn(type -> !type.isAnnotatedWith(NullMarked.class))
        .isEmpty();
  }
}
