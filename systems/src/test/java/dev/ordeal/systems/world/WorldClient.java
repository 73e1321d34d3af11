package dev.ordeal.systems.world;

import dev.ordeal.systems.port.Bodies;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Base class for test clients of one node of a {@link World}. A client can send a request with or
 * without waiting for the response.
 */
public abstract class WorldClient {
  private static final Duration GLANCE = Duration.ofMillis(1);

  private final World world;
  private final String name;
  private final String node;
  private final Duration patience;
  private final Map<Long, Map<String, @Nullable Object>> answers = new HashMap<>();
  private int read;
  private long lastId;

  /**
   * Creates a client.
   *
   * @param patience the response timeout
   */
  protected WorldClient(World world, String name, String node, Duration patience) {
    this.world = world;
    this.name = name;
    this.node = node;
    this.patience = patience;
  }

  protected final World world() {
    return world;
  }

  protected final String name() {
    return name;
  }

  /** Sends a request without waiting, and returns its ID for {@link #answer}. */
  public final long send(@Nullable Object... namesAndValues) {
    long id = ++lastId;
    world.request(name, node, Bodies.with(Bodies.of(namesAndValues), "msg_id", id));
    return id;
  }

  /** Returns the first response to a request, if one has arrived. */
  public final Optional<Map<String, @Nullable Object>> answer(long id) {
    List<Map<String, @Nullable Object>> inbox = world.inbox(name);
    for (; read < inbox.size(); read++) {
      if (inbox.get(read).get("in_reply_to") instanceof Long asked) {
        answers.putIfAbsent(asked, inbox.get(read));
      }
    }
    return Optional.ofNullable(answers.get(id));
  }

  /** Runs the simulation until the response to a request arrives, and returns it. */
  public final Map<String, @Nullable Object> await(long id) {
    long end = world.now() + patience.toNanos();
    while (answer(id).isEmpty() && world.now() < end) {
      world.run(GLANCE);
    }
    return answer(id).orElseThrow(() -> new AssertionError(node + " never answered " + name));
  }

  /** Sends a request, runs the simulation until the response arrives, and returns it. */
  public final Map<String, @Nullable Object> ask(@Nullable Object... namesAndValues) {
    return await(send(namesAndValues));
  }
}
