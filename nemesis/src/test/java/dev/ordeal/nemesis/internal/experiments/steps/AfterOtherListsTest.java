package dev.ordeal.nemesis.internal.experiments.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Agenda;
import dev.ordeal.checkers.internal.events.RunEvent.AgendaEnd;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generator.Emit;
import dev.ordeal.harness.generator.Generator.Pending;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.Op;
import java.util.List;
import org.junit.jupiter.api.Test;

class AfterOtherListsTest {
  private static final Agenda AGENDA =
      new Agenda(true, "", List.of(), List.of(), List.of(), true, false);
  private static final AgendaEnd END = new AgendaEnd(true, List.of(), List.of(), List.of(), true);
  private static final ProcessSet NEMESIS = ProcessSet.of(0, true);
  private static final Context CONTEXT = new Context(0, NEMESIS, NEMESIS, 1);

  private Generator list = AfterOtherLists.of(AGENDA, Generators.invoke("fault"));

  private void announce() {
    var emit = (Emit) list.next(CONTEXT);
    list = emit.rest().update(CONTEXT, emit.op());
    list = list.update(CONTEXT, emit.op().info("announced"));
  }

  private void observe(RunEvent.Request event) {
    list = list.update(CONTEXT, event.op().withProcess(Op.NEMESIS));
  }

  @Test
  void a_list_waits_for_the_end_of_an_earlier_one() {
    observe(AGENDA);
    announce();
    assertThat(list.next(CONTEXT)).isInstanceOf(Pending.class);

    observe(END);

    assertThat(((Emit) list.next(CONTEXT)).op().f()).isEqualTo("fault");
  }

  @Test
  void a_list_does_not_wait_for_a_later_one() {
    announce();
    observe(AGENDA);

    assertThat(((Emit) list.next(CONTEXT)).op().f()).isEqualTo("fault");
  }
}
