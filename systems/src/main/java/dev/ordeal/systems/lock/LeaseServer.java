package dev.ordeal.systems.lock;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.ErrorCode;
import dev.ordeal.systems.port.WriteAhead;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The single lock server of {@link LeaseLock}. It grants the lock for a lease, and grants it to the
 * next requester once the lease has expired on its own clock.
 *
 * <p>A grant is durable before it is acknowledged, so tokens increase across restarts. A restart
 * renews the current lease.
 */
final class LeaseServer {
  private static final String RECORD = "lock";

  private final WriteAhead storage;
  private final Resource resource;
  private final LongSupplier clock;
  private final long leaseNanos;
  private long token;
  private @Nullable String owner;
  private long leaseEnd;

  /**
   * Creates a server.
   *
   * @param clock the clock that measures leases, in nanoseconds
   */
  LeaseServer(WriteAhead storage, Duration lease, LongSupplier clock) {
    this.clock = clock;
    this.storage = storage;
    this.resource = new Resource(storage);
    this.leaseNanos = lease.toNanos();
    storage
        .read(RECORD)
        .ifPresent(saved -> {
          token = Bodies.number(saved, "token");
          owner = Bodies.textOrNull(saved, "owner");
          leaseEnd = clock.getAsLong() + leaseNanos;
        });
  }

  void serve(Map<String, @Nullable Object> call, Consumer<Map<String, @Nullable Object>> respond) {
    switch (Bodies.type(call)) {
      case "acquire" -> acquire(Bodies.text(call, "owner"), respond);
      case "release" -> release(Bodies.text(call, "owner"), Bodies.number(call, "token"), respond);
      case "write" -> resource.write(Bodies.number(call, "token"), call.get("value"), respond);
      case "read" -> resource.read(respond);
      default ->
          respond.accept(
              ErrorCode.NOT_SUPPORTED.body("the lock server does not support this request"));
    }
  }

  private void acquire(String requester, Consumer<Map<String, @Nullable Object>> respond) {
    if (owner != null && clock.getAsLong() - leaseEnd < 0) {
      respond.accept(LockNode.held(owner));
      return;
    }
    token++;
    owner = requester;
    leaseEnd = clock.getAsLong() + leaseNanos;
    save();
    Map<String, @Nullable Object> granted = LockNode.acquired(token);
    storage.whenDurable(() -> respond.accept(granted));
  }

  private void release(
      String requester, long with, Consumer<Map<String, @Nullable Object>> respond) {
    if (!requester.equals(owner) || with != token) {
      respond.accept(LockNode.notTheHolder());
      return;
    }
    owner = null;
    save();
    storage.whenDurable(() -> respond.accept(LockNode.RELEASED));
  }

  private void save() {
    storage.write(RECORD, Bodies.of("token", token, "owner", owner));
  }
}
