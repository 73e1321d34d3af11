package dev.ordeal.nemesis.internal.experiments.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Held;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Admit;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Sharing;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Strike;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.experiments.catalogue.SeenRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests when a second experiment counts as having met the kill of the first. */
class RestartGuestsTest {
  private static final Procedure HOST = killBefore("POST /debits");
  private static final Procedure GUEST = killBefore("POST /credits");
  private static final Admit ADMIT = HOST.admission().orElseThrow();
  private static final Strike STRIKE = new Strike(Duration.ZERO);
  private static final Op TRANSFER = Op.invoke("transfer");

  private final List<Held> held = new ArrayList<>(List.of(heldBy(HOST)));
  private final RestartGuests guests =
      new RestartGuests(HOST, List.of(GUEST), new Requests(), new ClientRequests());
  private long now;

  @Test
  void a_request_whose_release_ends_an_operation_shares_the_kill() {
    admit();

    assertThat(strike()).isEmpty();

    assertThat(guests.struck()).containsExactly(GUEST);
    assertThat(guests.node()).contains("app-1");
  }

  @Test
  void a_request_whose_release_ends_no_operation_may_be_background_work() {
    catchAndRelease();
    now += Instruction.BRIEFLY.toNanos();

    assertThat(at(ADMIT)).isEmpty();
    at(STRIKE);

    assertThat(guests.struck()).isEmpty();
  }

  @Test
  void a_guest_whose_request_was_given_up_needs_a_kill_of_its_own() {
    admit();
    held.remove(heldBy(GUEST));

    assertThat(strike()).hasExactlyElementsOfTypes(Instruction.Heal.class, Instruction.Heal.class);

    assertThat(guests.struck()).isEmpty();
  }

  @Test
  void a_host_whose_request_was_given_up_must_catch_another_without_its_guests() {
    admit();
    held.remove(heldBy(HOST));

    assertThat(strike())
        .contains(new Instruction.Await(ADMIT.request().timeout(), 0, true))
        .hasAtLeastOneElementOfType(Instruction.Heal.class);

    assertThat(guests.struck()).isEmpty();
  }

  @Test
  void no_guest_has_met_a_kill_that_never_came() {
    admit();

    assertThat(guests.struck()).isEmpty();
  }

  /** The guest's sender could otherwise retry with success while its kill is in flight. */
  private List<Instruction> strike() {
    SeenRequest request = GUEST.admission().orElseThrow().request().sentBy("app-1");
    Fault retries = new Admit("kill", request, false).holdOfAll();
    assertThat(at(STRIKE))
        .containsExactly(
            new Instruction.Inject(retries, Set.of(Instruction.Mode.AUXILIARY)), STRIKE);
    return at(STRIKE);
  }

  /** Process 0 waits for the host's request, and process 1 for the guest's. */
  private void admit() {
    catchAndRelease();
    guests.record(TRANSFER.withProcess(1).ok());
    assertThat(at(ADMIT)).hasAtLeastOneElementOfType(Instruction.Inject.class);
    assertThat(catchGuest()).isEmpty();
  }

  private void catchAndRelease() {
    guests.record(TRANSFER.withProcess(0));
    at(ADMIT);
    overtake();
    assertThat(at(ADMIT)).hasAtLeastOneElementOfType(Instruction.Inject.class);
    assertThat(catchGuest()).hasAtLeastOneElementOfType(Instruction.Heal.class);
    held.remove(heldBy(GUEST));
  }

  private List<Instruction> catchGuest() {
    guests.record(TRANSFER.withProcess(1));
    held.add(heldBy(GUEST));
    at(ADMIT);
    overtake();
    return at(ADMIT);
  }

  private void overtake() {
    for (int i = 0; i < 3; i++) {
      guests.record(TRANSFER.withProcess(2));
      guests.record(TRANSFER.withProcess(2).ok());
    }
  }

  private List<Instruction> at(Sharing point) {
    var clients = ProcessSet.of(3, true);
    return guests.at(point, Optional.of("app-1"), new Context(now, clients, clients, 1));
  }

  private static Procedure killBefore(String name) {
    var request = new SeenRequest("app", "books", name, Role.OPAQUE, true, Duration.ZERO);
    var instructions =
        List.<Instruction>of(
            new Admit("kill", request, false),
            new Instruction.Inject(Fault.kill(Targets.all()), Set.of()));
    return new Procedure(
        "app",
        Procedure.TargetType.APPLICATION,
        "kill before",
        name,
        Procedure.Category.GENERAL,
        Set.of(),
        List.of(),
        instructions);
  }

  private static Held heldBy(Procedure experiment) {
    return new Held(new Link("app-1", "books"), experiment.event(), false);
  }

  private final class Requests implements LinkRequests {
    @Override
    public List<Held> held() {
      return held;
    }

    @Override
    public void beginLoad() {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<LinkRequests.Request> seen() {
      throw new UnsupportedOperationException();
    }

    @Override
    public int mostConnections(Predicate<Link> links) {
      throw new UnsupportedOperationException();
    }
  }
}
