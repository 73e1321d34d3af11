package dev.ordeal.systems.lock;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WriteAhead;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The shared resource that a distributed lock protects, in a variant without fencing: it accepts
 * every write, whatever the write's fencing token. A write is durable before it is acknowledged, so
 * the missing token check is the only defect.
 */
final class Resource {
  private static final String RECORD = "resource";

  private final WriteAhead storage;
  private Map<String, @Nullable Object> content;

  Resource(WriteAhead storage) {
    this.storage = storage;
    this.content = storage.read(RECORD).orElseGet(() -> Bodies.of("token", 0L, "value", null));
  }

  void write(long token, @Nullable Object value, Consumer<Map<String, @Nullable Object>> respond) {
    content = Bodies.of("token", token, "value", value);
    storage.write(RECORD, content);
    storage.whenDurable(() -> respond.accept(LockNode.WRITTEN));
  }

  void read(Consumer<Map<String, @Nullable Object>> respond) {
    Map<String, @Nullable Object> seen = content;
    storage.whenDurable(() ->
        respond.accept(
            Bodies.of("type", "read_ok", "token", seen.get("token"), "value", seen.get("value"))));
  }
}
