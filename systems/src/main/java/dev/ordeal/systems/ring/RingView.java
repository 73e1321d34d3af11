package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.MalformedBodyException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A membership view of the hash ring. Every view after the first is chosen in a register replicated
 * on all nodes, so each version identifies one view.
 *
 * @param version increases by one with each change
 * @param members the members, in name order
 * @param from the previous members while keys are moving from them, or an empty list once the move
 *     is complete
 */
record RingView(long version, List<String> members, List<String> from) {

  /** Returns whether no keys are being moved in this view. */
  boolean settled() {
    return from.isEmpty();
  }

  boolean newerThan(RingView other) {
    return version > other.version;
  }

  /** Returns the next view with the given members, without a transition. */
  RingView next(List<String> members) {
    return new RingView(version + 1, members, List.of());
  }

  /** Returns the transitional view in which keys move to the given members. */
  RingView moving(List<String> members) {
    return new RingView(version + 1, members, this.members);
  }

  /** Returns the view that follows once the keys have moved. */
  RingView arrived() {
    return next(members);
  }

  Map<String, @Nullable Object> body() {
    return Bodies.of("version", version, "members", members, "from", from);
  }

  /**
   * Parses a view from a message body.
   *
   * @throws MalformedBodyException if the body is not a view
   */
  static RingView of(Map<String, @Nullable Object> body) {
    return new RingView(
        Bodies.number(body, "version"), names(body, "members"), names(body, "from"));
  }

  private static List<String> names(Map<String, @Nullable Object> body, String field) {
    var names = new ArrayList<String>();
    if (body.get(field) instanceof List<?> items) {
      for (Object item : items) {
        if (item instanceof String name) {
          names.add(name);
        }
      }
      return List.copyOf(names);
    }
    throw new MalformedBodyException("the field '" + field + "' is not a list of names");
  }
}
