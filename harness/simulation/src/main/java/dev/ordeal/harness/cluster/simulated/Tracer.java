package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.Tracing;
import dev.ordeal.results.internal.contents.Trace;
import dev.ordeal.results.internal.contents.Trace.Change;
import dev.ordeal.results.internal.contents.Trace.State;
import dev.ordeal.results.internal.contents.Trace.Step;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest messages and node changes of a simulation in memory, for the sequence diagram of
 * a failure. It refers to the immutable bodies instead of copying them, and discards the oldest
 * bodies before the oldest messages. If it is off, every {@link Sent} is null.
 */
final class Tracer implements Tracing {
  static final int MOST_MESSAGES = 200_000;
  static final int MOST_VALUES = 1_000_000;
  private static final int MOST_CHANGES = 20_000;
  private static final int CHARS_PER_VALUE = 32;

  private final VirtualTime time;
  private final boolean isOn;
  private final ArrayDeque<Sent> messages = new ArrayDeque<>();
  private final ArrayDeque<Sent> withBodies = new ArrayDeque<>();
  private final ArrayDeque<Change> changes = new ArrayDeque<>();
  private IntSupplier position = () -> 0;
  private long origin;
  private long since;
  private long order;
  private long values;
  private long cause = Trace.NO_CAUSE;

  /** A message whose fate is filled in later. */
  static final class Sent {
    private final Step step;
    private final String from;
    private final String to;
    private final String type;
    private final long cause;
    private final long size;
    private @Nullable PlainMap body;
    private @Nullable Step received;
    private String loss = "";
    private boolean isDuplicate;

    private Sent(Step step, String from, String to, PlainMap body, long cause) {
      this.step = step;
      this.from = from;
      this.to = to;
      this.type = SimulatedPoints.typeOf(body);
      this.cause = cause;
      this.size = size(body);
      this.body = body;
    }
  }

  Tracer(VirtualTime time, boolean isOn) {
    this.time = time;
    this.isOn = isOn;
  }

  /** Estimates the number of values in plain data. The last element stands for its whole list. */
  private static long size(@Nullable Object data) {
    long size = 1;
    if (data instanceof String text) {
      size += text.length() / CHARS_PER_VALUE;
    } else if (data instanceof PlainMap map) {
      for (Map.Entry<String, @Nullable Object> entry : map.entrySet()) {
        size += size(entry.getValue());
      }
    } else if (data instanceof List<?> list && !list.isEmpty()) {
      size += list.size() * size(list.get(list.size() - 1));
    }
    return Math.min(size, MOST_VALUES);
  }

  private Step step() {
    return new Step(time.now() - origin, order++, position.getAsInt());
  }

  @Nullable Sent sends(String from, String to, PlainMap body) {
    return isOn ? keep(new Sent(step(), from, to, body, cause)) : null;
  }

  /** Records that the network has duplicated a message. */
  @Nullable Sent duplicates(@Nullable Sent original, PlainMap body) {
    if (original == null) {
      return null;
    }
    var copy = new Sent(step(), original.from, original.to, body, original.cause);
    copy.isDuplicate = true;
    return keep(copy);
  }

  private Sent keep(Sent message) {
    messages.add(message);
    withBodies.add(message);
    values += message.size;
    while (values > MOST_VALUES || withBodies.size() > MOST_MESSAGES) {
      Sent oldest = withBodies.remove();
      values -= oldest.size;
      oldest.body = null;
    }
    if (messages.size() > MOST_MESSAGES) {
      since = Math.max(since, messages.remove().step.time());
    }
    return message;
  }

  /** Records why a message will not be received, unless it is sent on after all. */
  void loses(@Nullable Sent message, String why) {
    if (message != null) {
      message.loss = why;
    }
  }

  /** Records a receipt. The message is the cause of what follows, until {@link #rest}. */
  void receives(@Nullable Sent message) {
    if (message != null) {
      message.received = step();
      cause = message.step.order();
    }
  }

  /** Returns the current cause, so that {@link #resume} can restore it after a disk sync. */
  long cause() {
    return cause;
  }

  void resume(long earlier) {
    cause = earlier;
  }

  /** Ends the handling of an event. */
  void rest() {
    cause = Trace.NO_CAUSE;
  }

  /** Records that the state of a node has just changed. */
  void changed(Member node, String text) {
    change(node, text, false);
  }

  /** Records a failed assertion. */
  void failed(Member node, String name) {
    change(node, name, true);
  }

  private void change(Member node, String text, boolean isFailure) {
    if (isOn) {
      var incarnation = node.incarnation();
      State state = incarnation == null ? State.DOWN : incarnation.state();
      changes.add(new Change(step(), node.name(), text, state, cause, isFailure));
      if (changes.size() > MOST_CHANGES) {
        since = Math.max(since, changes.remove().step().time());
      }
    }
  }

  @Override
  public void begin(IntSupplier ops) {
    position = ops;
    if (time.now() > origin) {
      origin = time.now();
      since = 0;
      values = 0;
      messages.clear();
      withBodies.clear();
      changes.clear();
    }
  }

  @Override
  public Trace trace() {
    var all =
        messages.stream()
            .map(one ->
                new Trace.Message(
                    one.step,
                    one.from,
                    one.to,
                    one.type,
                    one.body,
                    one.cause,
                    one.received,
                    one.loss,
                    one.isDuplicate))
            .toList();
    return new Trace(all, List.copyOf(changes), since);
  }
}
