package dev.ordeal.workloads.conformance;

import dev.ordeal.harness.client.Client;
import dev.ordeal.workloads.Clients;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;

/**
 * The conformance suite's reference services whose responses must not contradict each other: an ID
 * generator and a consensus service.
 */
final class AgreementServices {
  private static final long ONLY = 0;

  private AgreementServices() {}

  /**
   * Returns an ID generator whose next ID is the number of IDs that the node knows. Large IDs
   * differ only in their low bits.
   */
  static Client.Connector ids(World world) {
    var data = new Replicas(world, Duration.ZERO, (shown, due) -> false);
    var issued = new HashSet<Long>();
    var base = world.has(Quirk.LARGE_IDS) ? BigInteger.TWO.pow(63) : BigInteger.ZERO;
    Remote.Service service =
        (node, method, arguments) -> {
          long id = data.read(node, ONLY).size();
          data.write(node, ONLY, id);
          if (world.isResponding() && !issued.add(id)) {
            world.violated();
          }
          return base.add(BigInteger.valueOf(id));
        };
    return Remote.connector(
        world,
        service,
        remote ->
            world.has(Quirk.LARGE_IDS)
                ? Client.on("generate", op -> op.ok(remote.write("ids")))
                : Clients.ids(() -> ((Number) remote.write("ids")).longValue()));
  }

  /**
   * Returns a consensus service that decides on the first proposal that a node knows for a slot.
   */
  static Client.Connector decisions(World world) {
    var learned = new HashMap<Object, Long>();
    var data =
        new Replicas(
            world,
            Duration.ZERO,
            (shown, due) -> {
              Long decision = learned.get(due.get(0).key);
              return decision != null && (shown.isEmpty() || shown.get(0).value != decision);
            });
    Remote.Service service =
        (node, method, arguments) -> {
          var known = data.read(node, arguments[0]);
          long decision = known.isEmpty() ? arguments[1] : known.get(0).value;
          if (known.isEmpty()) {
            data.write(node, arguments[0], decision);
          }
          if (world.isResponding()
              && learned.computeIfAbsent(arguments[0], any -> decision) != decision) {
            world.violated();
          }
          return decision;
        };
    return Remote.connector(
        world,
        service,
        remote ->
            op -> {
              var input = (List<?>) op.value();
              Object decision = remote.write("slots", (Long) input.get(0), (Long) input.get(1));
              return op.ok(Arrays.asList(input.get(0), decision));
            });
  }
}
