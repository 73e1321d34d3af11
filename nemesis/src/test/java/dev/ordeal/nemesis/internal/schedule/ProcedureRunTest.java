package dev.ordeal.nemesis.internal.schedule;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Inject;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Interrupt;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a crash interrupts a join that begins at 10 s, and took 8 s the first time. */
class ProcedureRunTest {
  private static final Fault LEAVE = Fault.leave(Targets.named("n2"));
  private static final Interrupt CRASH = new Interrupt(LEAVE, 0.5, Reaction.Kind.JOINING, false);

  private final Rejections rejections = new Rejections();
  private final ProcedureRun run =
      new ProcedureRun(
          List.of(
              new Inject(LEAVE, Set.of()),
              new Heal(LEAVE, true),
              new Inject(LEAVE, Set.of()),
              new Heal(LEAVE, false),
              CRASH,
              new Inject(Fault.kill(Targets.named("n1")), Set.of())),
          Place.WHOLE,
          rejections);
  private Op join = Op.invoke("none");

  private static final class Rejections implements ProcedureRun.Observer {
    boolean areOngoing;

    @Override
    public boolean isHealRejected(InjectionId id) {
      return areOngoing;
    }

    @Override
    public boolean execute(Instruction next, ProcedureRun run, Context context) {
      return true;
    }

    @Override
    public void hit(Hit hit, long time, ProcedureRun run) {}
  }

  @BeforeEach
  void beginTheSecondJoin() {
    complete(begin(0), 1);
    complete(begin(1), 9);
    complete(begin(9), 10);
    join = begin(10);
    assertThat(join.f()).isEqualTo(LEAVE.heal());
    assertThat(isCrashDue(10)).isFalse();
  }

  @Test
  void the_crash_comes_after_its_share_of_the_first_join() {
    assertThat(isCrashDue(13)).isFalse();
    assertThat(run.interruption(CRASH)).contains(Reaction.Kind.JOINING);
    assertThat(isCrashDue(14)).isTrue();
  }

  @Test
  void it_waits_until_the_system_accepts_the_join() {
    rejections.areOngoing = true;
    assertThat(isCrashDue(16)).isFalse();

    rejections.areOngoing = false;
    assertThat(isCrashDue(17)).isTrue();
  }

  @Test
  void it_follows_at_once_but_interrupts_nothing_if_the_join_ends_sooner() {
    complete(join, 11);

    assertThat(isCrashDue(11)).isTrue();
    assertThat(run.interruption(CRASH)).isEmpty();
  }

  private boolean isCrashDue(int seconds) {
    return run.next(at(seconds)) instanceof Generator.Emit emit && emit.op().f().equals("kill");
  }

  private Op begin(int seconds) {
    Op invocation = ((Generator.Emit) run.next(at(seconds))).op();
    run.update(at(seconds), invocation);
    return invocation;
  }

  private void complete(Op invocation, int seconds) {
    run.update(
        at(seconds),
        invocation
            .ok(Map.of("id", EventCodec.id(invocation).toString(), "bit", true))
            .withTime(at(seconds).time()));
  }

  private static Context at(long seconds) {
    var processes = ProcessSet.of(1, true);
    return new Context(ofSeconds(seconds).toNanos(), processes, processes, 1);
  }
}
