package dev.ordeal.systems.heartbeat;

import dev.ordeal.systems.port.Host;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs a periodic task for as long as a node is up. */
public final class Heartbeat {
  private final Host host;
  private final Duration every;
  private final Runnable beat;

  private Heartbeat(Host host, Duration every, Runnable beat) {
    this.host = host;
    this.every = every;
    this.beat = beat;
  }

  /** Runs the task {@code beat} now, and then repeatedly at the given interval. */
  public static void begin(Host host, Duration every, Runnable beat) {
    new Heartbeat(host, every, beat).next();
  }

  private void next() {
    host.after(every, this::next);
    beat.run();
  }

  /** Returns all nodes except this one. */
  public static List<String> others(Host host) {
    return host.nodes().stream().filter(node -> !node.equals(host.name())).toList();
  }

  /** Sends a message to all nodes except this one. */
  public static void tellOthers(Host host, Map<String, @Nullable Object> body) {
    others(host).forEach(node -> host.send(node, body));
  }
}
