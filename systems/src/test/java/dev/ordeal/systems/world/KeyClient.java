package dev.ordeal.systems.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A test client that uses a key-value store through one node of a {@link World}. */
public final class KeyClient extends WorldClient {
  private static final Duration PATIENCE = Duration.ofSeconds(4);

  public KeyClient(World world, String name, String node) {
    super(world, name, node, PATIENCE);
  }

  public Map<String, @Nullable Object> tryWrite(Object key, Object value) {
    return ask("type", "write", "key", key, "value", value);
  }

  public void write(Object key, Object value) {
    assertThat(tryWrite(key, value)).containsEntry("type", "write_ok").containsEntry("key", key);
  }

  public Map<String, @Nullable Object> tryRead(Object key) {
    return ask("type", "read", "key", key);
  }

  public @Nullable Object read(Object key) {
    Map<String, @Nullable Object> answer = tryRead(key);
    assertThat(answer).containsEntry("type", "read_ok").containsEntry("key", key);
    return answer.get("value");
  }

  public Map<String, @Nullable Object> cas(Object key, Object from, Object to) {
    return ask("type", "cas", "key", key, "from", from, "to", to);
  }

  public Map<String, @Nullable Object> holds() {
    return ask("type", "holds");
  }

  public void join(String node) {
    assertThat(ask("type", "join", "node", node)).containsEntry("type", "join_ok");
  }

  public void leave(String node) {
    assertThat(ask("type", "leave", "node", node)).containsEntry("type", "leave_ok");
  }

  public Map<String, @Nullable Object> members() {
    return ask("type", "members");
  }

  /** Runs the simulation until the membership change has settled and the keys have moved. */
  public void awaitSettled() {
    for (int i = 0; i < 1_000; i++) {
      if (Boolean.TRUE.equals(members().get("settled"))) {
        return;
      }
      world().run(Duration.ofMillis(10));
    }
    throw new AssertionError("the members do not settle: " + members());
  }
}
