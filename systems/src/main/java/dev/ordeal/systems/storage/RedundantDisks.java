package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.service.KeyFields;
import dev.ordeal.systems.service.PeerCalls;
import dev.ordeal.systems.service.Request;
import dev.ordeal.systems.service.ServiceNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the correct disk arrays. Any node serves clients by contacting a quorum of all
 * disks. A disk responds only for data that it holds complete and intact. Otherwise it stays silent
 * and restores the missing data.
 *
 * <p><b>Why replacing a disk loses no acknowledged write.</b> A write is acknowledged when a quorum
 * has it. Two quorums share at least one disk, and with erasure coding enough disks to reconstruct
 * the data. Suppose that disk d was in the quorum of a write and was then lost.
 *
 * <ol>
 *   <li>The replacement queries a quorum of other disks before it responds to any request. One of
 *       them, r, was also in the quorum of the write.
 *   <li>If r already had the write when it was queried, the replacement now has that write or a
 *       newer one.
 *   <li>If r received the write later, it already knew from the query that d had lost data. Its
 *       response passes this on to the writer, which discards d's earlier response ({@link
 *       DiskCall}). The writer sends the request to d again, and d responds once it has the write.
 * </ol>
 *
 * <p>The same argument applies to a single corrupt block. Each node counts how many times it has
 * lost data. That count is on the node's disk and may be lost too, but a quorum of other disks
 * knows it ({@link Formation}). The argument requires a quorum of intact disks. With five disks,
 * mirroring tolerates the loss of two at once, and 3-of-5 erasure coding tolerates the loss of one.
 * If more are lost, the array remains unavailable forever, but never returns wrong data.
 */
abstract class RedundantDisks extends ServiceNode {
  private final Timings timings;
  private @Nullable PeerCalls peers;
  private @Nullable Label label;
  private @Nullable Blocks blocks;
  private @Nullable Repairer repairer;
  private long damaged;

  RedundantDisks(Timings timings) {
    this.timings = timings;
  }

  /** Returns the number of disks in a quorum. */
  abstract int quorum();

  /** Reads a block, and ensures that no later read returns an older version. */
  abstract void read(String key, Consumer<Copy> found, Runnable late);

  /** Writes a block. */
  abstract void write(String key, String text, Consumer<Map<String, @Nullable Object>> response);

  /**
   * Executes a request for a block on this disk, and returns the response.
   *
   * @param content this disk's stored content of the block
   */
  abstract Map<String, @Nullable Object> respond(
      String type, String key, List<?> content, Map<String, @Nullable Object> question);

  /** Stores this disk's share of a block that was read, replacing corrupt or older content. */
  abstract void keep(String key, Copy copy);

  /** Called for each intact block during a scrub. */
  void review(String key, List<?> content) {}

  /** Returns the estimated space that all disks use together, as a percentage of the data size. */
  abstract long room();

  @Override
  protected final void begin() {
    label = new Label(host(), storage());
    blocks = new Blocks(storage());
    if (!trustsItsDisk()) {
      blocks().distrust();
    }
    long firstCall = host().random().nextLong() >>> 1;
    peers = new PeerCalls(host(), this::send, silent -> {}, timings.retry(), firstCall);
    repairer = new Repairer(this, host(), blocks());
    var formation =
        new Formation(host(), peers(), label(), quorum(), timings.retry(), this::formed);
    storage().whenDurable(formation::begin);
  }

  private void formed() {
    recover(this::resumed);
    scrubLater(0);
  }

  /** Returns whether intact checksums show that the disk has all that was written to it. */
  boolean trustsItsDisk() {
    return true;
  }

  /** Restores the incomplete regions, once this disk has joined the array. */
  void recover(Runnable done) {
    if (label().isFounder()) {
      blocks().format();
    }
    started(repairer).rebuild(done);
  }

  private void scrubLater(int region) {
    host()
        .after(
            timings.scrub().dividedBy(Blocks.REGIONS),
            () -> {
              damaged += started(repairer).scrub(region);
              if (region + 1 == Blocks.REGIONS) {
                report();
              }
              scrubLater((region + 1) % Blocks.REGIONS);
            });
  }

  private void report() {
    label().scrub();
    host().figure("damaged-blocks", damaged);
    host().figure("space-as-percent-of-data", room());
    damaged = 0;
  }

  @Override
  protected final boolean serve(String type, Request request) {
    switch (type) {
      case "read" -> {
        String key = KeyFields.key(request.body());
        read(
            key,
            copy -> StoreResponses.respond(request, StoreResponses.read(copy.text())),
            () -> StoreResponses.respond(request, StoreResponses.unavailable(key)));
      }
      case "write" ->
          write(
              KeyFields.key(request.body()),
              Content.text(KeyFields.value(request.body(), "value")),
              response -> StoreResponses.respond(request, response));
      default -> {
        return false;
      }
    }
    return true;
  }

  private void send(String dest, Map<String, @Nullable Object> body) {
    if (dest.equals(host().name())) {
      fromPeer(dest, body);
    } else {
      host().send(dest, body);
    }
  }

  @Override
  protected final void fromPeer(String src, Map<String, @Nullable Object> body) {
    String type = Bodies.type(body);
    if (type.equals("answer")) {
      peers().receive(src, body);
      return;
    }
    label().learn(body);
    switch (type) {
      case "introduce" -> reply(src, body, Formation.introduction(label()));
      case "list" -> {
        int region = Math.floorMod(Bodies.number(body, "region"), Blocks.REGIONS);
        if (blocks().isWhole(region)) {
          reply(src, body, Bodies.of("keys", blocks().keys(region)));
        }
      }
      case "dump" -> {
        if (!trustsItsDisk()) {
          int region = Math.floorMod(Bodies.number(body, "region"), Blocks.REGIONS);
          reply(src, body, Verification.dump(blocks(), region));
        }
      }
      default -> ofBlock(type, src, body);
    }
  }

  /**
   * Handles a request for a block. During a rebuild, the disk applies new writes but does not
   * respond.
   */
  private void ofBlock(String type, String src, Map<String, @Nullable Object> question) {
    String key = Bodies.text(question, "key");
    Optional<List<?>> content = blocks().read(key);
    if (content.isEmpty()) {
      started(repairer).repair(key);
      return;
    }
    Map<String, @Nullable Object> response = respond(type, key, content.get(), question);
    if (blocks().isWhole(key)) {
      reply(src, question, response);
    }
  }

  private void reply(
      String src, Map<String, @Nullable Object> question, Map<String, @Nullable Object> response) {
    Map<String, @Nullable Object> result = Bodies.with(response, "losses", label().losses());
    storage().whenDurable(() -> send(src, PeerCalls.answerTo(question, result)));
  }

  /**
   * Creates a call to the disks that ends when the predicate holds, or after half the request
   * timeout.
   */
  final DiskCall call(
      Predicate<Map<String, Map<String, @Nullable Object>>> enough,
      Consumer<Map<String, Map<String, @Nullable Object>>> done,
      Runnable late) {
    Duration timeout = timings.timeout().dividedBy(2);
    return new DiskCall(host(), peers(), label(), timeout, enough, done, late);
  }

  /** Sends the same request to all disks and waits for a quorum. */
  final void callQuorum(
      Map<String, @Nullable Object> question,
      Consumer<Map<String, Map<String, @Nullable Object>>> done,
      Runnable late) {
    call(responses -> responses.size() >= quorum(), done, late)
        .sendRequest(host().nodes(), question);
  }

  /** Counts a data loss on this disk, and runs the callback once the count is durable. */
  final void countLoss(Runnable counted) {
    label().lose();
    whenDurable(counted);
  }

  /** Returns whether this disk knows its loss count, which it needs in order to increment it. */
  final boolean knowsItsLosses() {
    return label().isMember();
  }

  final void whenDurable(Runnable task) {
    storage().whenDurable(task);
  }

  private PeerCalls peers() {
    return started(peers);
  }

  private Label label() {
    return started(label);
  }

  final Blocks blocks() {
    return started(blocks);
  }

  /** Returns the component that restores this disk's share of blocks. */
  final Repairer repairer() {
    return started(repairer);
  }

  @Override
  protected final boolean isLeader() {
    return false;
  }

  @Override
  protected final String vocabulary() {
    return StoreResponses.VOCABULARY;
  }
}
