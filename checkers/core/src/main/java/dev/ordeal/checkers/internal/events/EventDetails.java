package dev.ordeal.checkers.internal.events;

import dev.ordeal.checkers.internal.events.RunEvent.PointListing;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.fields.PlainFields;
import dev.ordeal.history.internal.ids.NemesisIds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Selects what a reader is shown of a nemesis op. The fields of a user's nemesis are kept. */
public final class EventDetails {
  /** A field and its plain data. The label is empty if the value speaks for itself. */
  public record Detail(String label, @Nullable Object value) {}

  private EventDetails() {}

  /** Returns the fields of an op, except those about its probe and its scheduling. */
  public static List<Detail> of(Op op) {
    var calls =
        EventCodec.decode(op, RunEvent.Released.class).stream()
            .flatMap(one -> one.calls().stream())
            .map(one -> one.call().link().name() + ": " + one.call().request())
            .distinct()
            .toList();
    if (!calls.isEmpty()) {
      return List.of(new Detail("", String.join(", ", calls)));
    }
    var in = PlainFields.lenient(op.value());
    return in.map().keySet().stream()
        .map(String::valueOf)
        .filter(key -> !EventReader.BOOKKEEPING.contains(key))
        .filter(key -> !(op.type().completes() && key.equals(NemesisIds.KEY)))
        .map(key -> detail(key, in))
        .toList();
  }

  private static Detail detail(String key, PlainFields in) {
    Object value = in.map().get(key);
    if (value instanceof List && key.equals("nodes")) {
      return new Detail("", String.join(" ", in.texts(key)));
    } else if (value instanceof List<?> probes && key.equals("healed")) {
      var ids =
          probes.stream().map(one -> Objects.toString(NemesisIds.in(one), String.valueOf(one)));
      return new Detail("", String.join(", ", ids.toList()));
    }
    // A point begins with "before" or "after".
    return new Detail(key.equals("at") ? "" : key, value);
  }

  /** Returns an op without the stack traces of points. */
  public static Op withoutStacks(Op op) {
    if (!EventCodec.is(op, PointListing.class)) {
      return op;
    }
    var in = PlainFields.lenient(op.value());
    var shorter = new LinkedHashMap<Object, @Nullable Object>(in.map());
    shorter.put("found", in.objects("found", EventDetails::withoutStack));
    return op.withValue(shorter);
  }

  private static Map<?, ?> withoutStack(PlainFields point) {
    var rest = new LinkedHashMap<Object, @Nullable Object>(point.map());
    rest.remove("stack");
    return rest;
  }
}
