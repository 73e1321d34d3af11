package dev.ordeal.harness.internal.run.execute;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.harness.internal.run.execute.LoadDeadline.Extension;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadDeadlineTest {
  private static final Op READ = Op.invoke("read").withProcess(0);

  private Extension extension = Extension.NONE;
  private final LoadDeadline deadline =
      new LoadDeadline(ofSeconds(10), () -> CompletableFuture.completedFuture(extension));
  private final Generator work = deadline.limit(Generators.invoke("read").repeat());

  @Test
  void failures_do_not_extend_the_time() {
    Generator failed = work.update(at(4), READ.fail("starting"));

    assertThat(failed.next(at(9))).isInstanceOf(Generator.Emit.class);
    assertThat(failed.next(at(10))).isInstanceOf(Generator.Exhausted.class);
  }

  @Test
  void only_the_first_success_restarts_the_time() {
    var started = (Generator.Emit) work.update(at(4), READ.ok()).next(at(4));
    Generator later = started.rest().update(at(8), READ.ok());

    assertThat(later.next(at(13))).isInstanceOf(Generator.Emit.class);
    assertThat(later.next(at(14))).isInstanceOf(Generator.Exhausted.class);
  }

  private static Context at(long seconds) {
    var processes = ProcessSet.of(1, false);
    return new Context(ofSeconds(seconds).toNanos(), processes, processes, 1);
  }

  @Test
  void an_open_agenda_extends_the_time_until_it_is_closed() {
    Generator open = work.update(at(0), READ.ok()).update(at(1), agenda(true));

    assertThat(open.next(at(9_999))).isInstanceOf(Generator.Emit.class);
    assertThat(open.update(at(12), agenda(false)).next(at(12)))
        .isInstanceOf(Generator.Exhausted.class);
  }

  @Test
  void a_run_that_is_behind_continues_until_it_has_caught_up() {
    extension = Extension.BUSY_MACHINE;
    assertThat(work.next(at(10))).isInstanceOf(Generator.Emit.class);

    extension = Extension.NONE;
    assertThat(work.next(at(14))).isInstanceOf(Generator.Emit.class);
    assertThat(work.next(at(15))).isInstanceOf(Generator.Exhausted.class);
  }

  @ParameterizedTest
  @CsvSource({
    // A blocked client gets the lock too late after the release to show anything.
    "2.5, 3.0, false, MISSED_FAULT",
    "2.5, 3.0, true, BUSY_MACHINE",
    "2.5, 2.501, true, NONE",
    // It gets the lock before the release, which is a violation.
    "3.0, 2.5, true, NONE"
  })
  void crashes_continue_until_one_has_shown_whether_the_lock_keeps_its_holder(
      double released, double granted, boolean isBusy, Extension expected) {
    var handover = new TreeMap<Double, String>();
    handover.put(released, released + "s p0 invoke release\n" + released + "s p0 ok release\n");
    handover.put(granted, granted + "s p1 ok acquire\n");
    String crash =
        """
        0.1s p0 invoke acquire
        0.2s p0 ok acquire
        0.3s nemesis invoke kill
        0.4s nemesis info kill nodes [n1] bit true
        0.5s nemesis invoke heal
        0.6s nemesis info heal
        0.7s p1 invoke acquire
        """;
    History soFar = History.parse(crash + String.join("", handover.values()));

    assertThat(Extension.of(CrashesDuringHolds.evidence(soFar), () -> isBusy)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"NONE, 10", "MISSED_FAULT, 20", "BUSY_MACHINE, 40"})
  void a_run_that_stays_behind_ends_at_its_cap(Extension reviewed, int end) {
    extension = reviewed;

    assertThat(
            IntStream.range(0, 99)
                .filter(second -> work.next(at(second)) instanceof Generator.Exhausted)
                .findFirst())
        .hasValue(end);
  }

  @Test
  void a_run_whose_plan_has_ended_is_not_extended() {
    extension = Extension.BUSY_MACHINE;
    var _ = deadline.watch(Generators.nothing()).next(at(5));

    assertThat(work.next(at(10))).isInstanceOf(Generator.Exhausted.class);
  }

  private static Op agenda(boolean isOpen) {
    return History.parse("nemesis invoke agenda\nnemesis info agenda {open " + isOpen + "}").get(1);
  }
}
