package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts one entry of an imported history, which is a map or a tuple, to an op. */
final class OpFields {
  /** The accepted names of the process field, the usual one first. */
  private static final List<String> PROCESS = List.of("process", "client", "worker", "thread");

  /** The accepted names of the function field, the usual one first. */
  private static final List<String> FUNCTION = List.of("f", "function", "op");

  /** The fields that are used if there is no {@code time} field and their value is a time. */
  private static final List<String> TIME = List.of("timestamp", "ts", "at");

  /** The accepted names of the input field, the usual one first. */
  private static final List<String> INPUT = List.of("value", "input", "args", "arg");

  /** The accepted names of the result field, the usual one first. */
  private static final List<String> OUTPUT = List.of("value", "output", "result");

  private final Clients clients;

  OpFields(Clients clients) {
    this.clients = clients;
  }

  /** Converts a map to an op. Fields that Ordeal does not use are dropped. */
  RecordedOp ofMap(int line, Map<?, ?> map) {
    Map<?, ?> fields = map.containsKey("type") ? map : inLowerCase(map);
    if (!fields.containsKey("type")) {
      throw new MalformedHistoryException("an op has no :type; its fields are " + names(map));
    }
    Object own = fields.get("ordeal");
    Map<?, ?> meant = own instanceof Map<?, ?> said ? said : Map.of();
    String process = nameOf(PROCESS, fields);
    Type type =
        RecordedOp.typeOf(meant.containsKey("type") ? meant.get("type") : fields.get("type"));
    String f = function(fields);
    String value = nameOf(type == Type.INVOKE ? INPUT : OUTPUT, fields);
    return new RecordedOp(
        line,
        index(meant.containsKey("index") ? meant.get("index") : fields.get("index")),
        time(fields),
        Boolean.TRUE.equals(fields.get("tied")),
        process == null ? 0 : clients.of(fields.get(process)),
        type,
        f,
        meant.containsKey("value")
            ? meant.get("value")
            : withKey(f, fields.get("key"), value == null ? null : fields.get(value)),
        fields.get("error"));
  }

  private static @Nullable Number time(Map<?, ?> fields) {
    return fields.containsKey("time")
        ? Clock.parse(fields.get("time"))
        : TIME.stream()
            .map(name -> Clock.read(fields.get(name)))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  private static Map<String, @Nullable Object> inLowerCase(Map<?, ?> fields) {
    var lower = new LinkedHashMap<String, @Nullable Object>();
    fields.forEach((name, value) -> lower.put(name.toString().toLowerCase(Locale.ROOT), value));
    return lower;
  }

  private static String names(Map<?, ?> fields) {
    return RecordedOp.shown(
        fields.keySet().stream().map(String::valueOf).collect(Collectors.joining(", ")));
  }

  private static @Nullable String nameOf(List<String> known, Map<?, ?> fields) {
    return known.stream().filter(fields::containsKey).findFirst().orElse(null);
  }

  private static String function(Map<?, ?> fields) {
    String name = nameOf(FUNCTION, fields);
    Object f = name == null ? null : fields.get(name);
    if (f != null) {
      return function(f);
    }
    if (name == null && !(fields.get("value") instanceof List)) {
      throw new MalformedHistoryException("an op has no :f; its fields are " + names(fields));
    }
    return "txn";
  }

  /**
   * Returns a function's name. {@code [:net :start]} of a composed nemesis becomes {@code
   * net-start}.
   */
  static String function(@Nullable Object f) {
    if (f instanceof String name) {
      return name;
    }
    if (f instanceof List<?> parts
        && !parts.isEmpty()
        && parts.stream().allMatch(part -> part instanceof String || part instanceof Long)) {
      return parts.stream().map(String::valueOf).collect(Collectors.joining("-"));
    }
    throw new MalformedHistoryException(
        ":f " + RecordedOp.shown(f) + " is not a function name: write a keyword");
  }

  private static long index(@Nullable Object index) {
    Long place = WholeNumbers.whole(index);
    return place != null && place >= 0 ? place : RecordedOp.NONE;
  }

  /** Merges a separate key field into the value, because all keys would otherwise be one object. */
  private static @Nullable Object withKey(String f, @Nullable Object key, @Nullable Object value) {
    if (key == null
        || f.equals("txn")
        || value instanceof List<?> pair && pair.size() == 2 && key.equals(pair.get(0))) {
      return value;
    }
    if (PorcupineKv.FUNCTIONS.contains(f)) {
      var pair = new LinkedHashMap<String, @Nullable Object>();
      pair.put("key", key);
      pair.put("value", value);
      return pair;
    }
    return Arrays.asList(key, value);
  }

  /**
   * Converts a tuple {@code [process type f value error]} to an op. The last two items are
   * optional.
   */
  RecordedOp ofTuple(int line, List<?> tuple) {
    if (tuple.size() < 3 || tuple.size() > 5) {
      throw new MalformedHistoryException(
          "an op tuple must have 3 to 5 items, but has "
              + tuple.size()
              + ": write [process type f value error]");
    }
    return RecordedOp.untimed(
        line,
        clients.of(tuple.get(0)),
        RecordedOp.typeOf(tuple.get(1)),
        function(tuple.get(2)),
        tuple.size() > 3 ? tuple.get(3) : null,
        tuple.size() > 4 ? tuple.get(4) : null);
  }
}
