package dev.ordeal.nemesis.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentQueue;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Held;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.harness.cluster.internal.capabilities.ReactionTimes;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.catalogue.Instruction;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Admit;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Sharing;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Strike;
import dev.ordeal.nemesis.internal.catalogue.Procedure;
import dev.ordeal.nemesis.internal.catalogue.SeenRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests when a second experiment counts as having met the kill of the first. */
class RestartGuestsTest {
  private static final Procedure HOST = killBefore("POST /debits");
  private static final Procedure GUEST = killBefore("POST /credits");
  private static final Admit ADMIT = HOST.admission().orElseThrow();
  private static final Strike STRIKE = new Strike(Duration.ZERO);
  private static final Op TRANSFER = Op.invoke("transfer");

  private final List<Experiment> due = new ArrayList<>(List.of(GUEST));
  private final List<Experiment> shared = new ArrayList<>();
  private final List<Held> held = new ArrayList<>(List.of(heldBy(HOST)));
  private final RestartGuests guests =
      new RestartGuests(HOST, new Queue(), new Requests(), new ClientRequests());
  private long now;

  @Test
  void a_request_whose_release_ends_an_operation_shares_the_kill() {
    admit();

    assertThat(at(STRIKE)).isEmpty();
    guests.settle(true);

    assertThat(shared).containsExactly(GUEST);
    assertThat(guests.node()).contains("app-1");
  }

  @Test
  void a_request_whose_release_ends_no_operation_may_be_background_work() {
    catchAndRelease();
    now += Instruction.BRIEFLY.toNanos();

    assertThat(at(ADMIT)).isEmpty();
    at(STRIKE);
    guests.settle(true);

    assertThat(shared).isEmpty();
    assertThat(due).containsExactly(GUEST);
  }

  @Test
  void a_guest_whose_request_was_given_up_needs_a_kill_of_its_own() {
    admit();
    held.remove(heldBy(GUEST));

    assertThat(at(STRIKE)).hasExactlyElementsOfTypes(Instruction.Heal.class);
    guests.settle(true);

    assertThat(shared).isEmpty();
    assertThat(due).containsExactly(GUEST);
  }

  @Test
  void a_host_whose_request_was_given_up_must_catch_another_without_its_guests() {
    admit();
    held.remove(heldBy(HOST));

    assertThat(at(STRIKE))
        .contains(new Instruction.Await(ADMIT.request().timeout(), 0, true))
        .hasAtLeastOneElementOfType(Instruction.Heal.class);
    guests.settle(true);

    assertThat(shared).isEmpty();
    assertThat(due).containsExactly(GUEST);
  }

  @Test
  void an_unconfirmed_kill_serves_no_guest() {
    admit();
    at(STRIKE);
    guests.settle(false);

    assertThat(shared).isEmpty();
    assertThat(due).containsExactly(GUEST);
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
    var instructions = List.<Instruction>of(new Admit("kill", request, false));
    return new Procedure(
        "app",
        Procedure.TargetType.APPLICATION,
        "kill before",
        name,
        Experiment.Group.GENERAL,
        false,
        false,
        instructions);
  }

  private static Held heldBy(Procedure experiment) {
    return new Held(new Link("app-1", "books"), experiment.event(), false);
  }

  private final class Queue implements ExperimentQueue {
    @Override
    public ReactionTimes reactionTimes() {
      return new ReactionTimes(ReactionTimes.Declared.NOTHING, false);
    }

    @Override
    public Optional<Experiment> takeGuest(Predicate<Experiment> isWanted) {
      return due.stream().filter(isWanted).findFirst().filter(due::remove);
    }

    @Override
    public void shared(Experiment guest) {
      shared.add(guest);
    }

    @Override
    public void putBack(Experiment guest) {
      due.add(guest);
    }

    @Override
    public boolean needsList() {
      return false;
    }

    @Override
    public void offer(List<? extends Experiment> experiments) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Experiment> take(Duration spent, boolean mayHide) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void skip(Experiment unreached) {
      throw new UnsupportedOperationException();
    }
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
