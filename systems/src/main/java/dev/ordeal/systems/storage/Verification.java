package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares a mirrored disk with the others after each start, and restores what it lacks. Checksums
 * cannot reveal a deleted block, a cut log or an older version, which all look like an earlier
 * state of the disk. So a disk responds for no region until it has verified that region.
 *
 * <p>A majority has stored each acknowledged write. One intact copy is therefore among a majority
 * of verified disks, and also among all disks, as long as only a minority is damaged. The second
 * case lets the array recover from a restart of all nodes, but only once every node is back.
 */
final class Verification {
  private final MirroredDisks disks;
  private final Host host;
  private final Blocks blocks;

  Verification(MirroredDisks disks, Host host) {
    this.disks = disks;
    this.host = host;
    this.blocks = disks.blocks();
  }

  /** Returns this disk's response to a {@code dump} request: the intact blocks of a region. */
  static Map<String, @Nullable Object> dump(Blocks blocks, int region) {
    var copies = new ArrayList<Map<String, @Nullable Object>>();
    for (String key : blocks.keys(region)) {
      blocks
          .read(key)
          .map(MirroredDisks::copy)
          .ifPresent(copy -> copies.add(Bodies.with(MirroredDisks.toBody(copy), "key", key)));
    }
    return Bodies.of("verified", blocks.isWhole(region), "copies", copies);
  }

  /**
   * Verifies all regions. The label may be an older one too, so the disk first learns its own loss
   * count from a majority of the others.
   */
  void begin(Runnable done) {
    disks
        .call(
            responses -> responses.size() > disks.quorum(),
            responses -> disks.countLoss(() -> verifyAll(done)),
            () -> begin(done))
        .sendRequest(host.nodes(), Bodies.of("type", "introduce"));
  }

  private void verifyAll(Runnable done) {
    for (int region = 0; region < Blocks.REGIONS; region++) {
      verify(region, done);
    }
  }

  private void verify(int region, Runnable done) {
    disks
        .call(
            responses -> suffice(responses.values()),
            responses -> restore(region, responses.values(), done),
            () -> verify(region, done))
        .sendRequest(host.nodes(), Bodies.of("type", "dump", "region", (long) region));
  }

  private boolean suffice(Collection<Map<String, @Nullable Object>> responses) {
    long verified =
        responses.stream().filter(one -> Boolean.TRUE.equals(one.get("verified"))).count();
    return verified >= disks.quorum() || responses.size() == host.nodes().size();
  }

  private void restore(
      int region, Collection<Map<String, @Nullable Object>> responses, Runnable done) {
    responses.stream()
        .map(response -> Bodies.records(response, "copies"))
        .flatMap(List::stream)
        .forEach(copy -> disks.keep(Bodies.text(copy, "key"), MirroredDisks.copy(copy)));
    disks.whenDurable(() -> {
      blocks.complete(region);
      if (blocks.isWhole()) {
        host.log("verified all regions");
        done.run();
      }
    });
  }
}
