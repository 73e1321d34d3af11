package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentQueue;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.catalogue.Instruction;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Admit;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Count;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Inject;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Join;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Mode;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Sharing;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Strike;
import dev.ordeal.nemesis.internal.catalogue.Procedure;
import dev.ordeal.nemesis.internal.catalogue.SeenRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lets the outages of several links overlap. A link takes part only if it has a request in progress
 * when they begin, because the outage of another can leave it idle. This class is mutable.
 */
final class OutageGuests implements Guests {
  private final Procedure host;
  private final ExperimentQueue queue;
  private final LinkRequests requests;
  private final Services stack;
  private final List<Procedure> reserved = new ArrayList<>();
  private final List<Procedure> struck = new ArrayList<>();

  OutageGuests(Procedure host, ExperimentQueue queue, LinkRequests requests, Services stack) {
    this.host = host;
    this.queue = queue;
    this.requests = requests;
    this.stack = stack;
  }

  @Override
  public List<Instruction> at(Sharing point, Optional<String> node, Context context) {
    var next = new ArrayList<Instruction>();
    if (point instanceof Admit) {
      for (Optional<Experiment> guest; (guest = queue.takeGuest(any -> true)).isPresent(); ) {
        reserved.add((Procedure) guest.get());
      }
      for (Procedure guest : reserved) {
        Admit own = admission(guest);
        next.add(new Inject(own.hold(), Set.of(Mode.AUXILIARY)));
        next.add(new Count(own.hold(), 1, false));
        next.add(new Await(own.request().usualWait(), 0, false));
      }
    } else if (point instanceof Strike && !reserved.isEmpty()) {
      var held = requests.held();
      reserved.stream()
          .filter(guest -> isHeld(admission(guest).request(), held))
          .forEach(struck::add);
      struck.forEach(
          guest -> next.add(new Inject(outage(guest), Set.of(Mode.AUXILIARY, Mode.CONCURRENT))));
    } else if (!reserved.isEmpty()) {
      next.add(new Join());
      reserved.forEach(guest -> next.add(new Heal(admission(guest).hold(), true)));
    }
    return next;
  }

  private boolean isHeld(SeenRequest request, List<LinkRequests.Held> held) {
    return held.stream()
        .anyMatch(
            one ->
                one.name().equals(request.name())
                    && isIn(one.link().from(), request.from())
                    && isIn(one.link().to(), request.to()));
  }

  private boolean isIn(String node, String service) {
    return stack.of(node).filter(one -> one.name().equals(service)).isPresent();
  }

  private static Admit admission(Procedure guest) {
    return guest.admission().orElseThrow();
  }

  private static Fault outage(Procedure one) {
    return one.mainFaults().get(0);
  }

  @Override
  public void settle(Set<Fault> confirmed) {
    for (Procedure guest : reserved) {
      if (struck.contains(guest) && confirmed.containsAll(List.of(outage(host), outage(guest)))) {
        queue.shared(guest);
      } else {
        queue.putBack(guest);
      }
    }
  }
}
