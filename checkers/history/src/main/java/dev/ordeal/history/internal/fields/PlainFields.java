package dev.ordeal.history.internal.fields;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Typed access to a map of plain data, such as a JSON object or the value of an op. A field whose
 * value is null counts as missing.
 *
 * <p>A <em>strict</em> reader throws an {@link IllegalArgumentException} that names a missing or
 * malformed field. For a <em>lenient</em> one, such a field is empty, zero or false, and any value
 * can be read as text. Nested objects are read in the same way.
 */
public final class PlainFields {
  private final Map<?, ?> map;
  private final String path;
  private final boolean isStrict;

  private PlainFields(@Nullable Object value, String path, boolean isStrict) {
    this.map = value instanceof Map<?, ?> fields ? fields : Map.of();
    this.path = path;
    this.isStrict = isStrict;
  }

  /** Returns a strict reader. A value that is not a map has no fields. */
  public static PlainFields strict(@Nullable Object value) {
    return new PlainFields(value, "", true);
  }

  /** Returns a lenient reader. A value that is not a map has no fields. */
  public static PlainFields lenient(@Nullable Object value) {
    return new PlainFields(value, "", false);
  }

  /** Returns all fields as they are. */
  public Map<?, ?> map() {
    return map;
  }

  /** Returns a field as it is, or null. */
  public @Nullable Object plain(String name) {
    return map.get(name);
  }

  /** Returns whether a field has a value. */
  public boolean has(String name) {
    return plain(name) != null;
  }

  /** Reads a field that may be missing, with one of the other methods. */
  public <T> Optional<T> maybe(String name, BiFunction<PlainFields, String, T> reader) {
    return has(name) ? Optional.of(reader.apply(this, name)) : Optional.empty();
  }

  /** Returns a string. */
  public String text(String name) {
    return as(name, String.class, "a string", Objects.toString(plain(name), ""));
  }

  /** Returns a boolean. */
  public boolean flag(String name) {
    return as(name, Boolean.class, "true or false", false);
  }

  /** Returns a whole number. */
  public long number(String name) {
    long truncated = plain(name) instanceof Number number ? number.longValue() : 0;
    return as(name, Long.class, "a whole number", truncated);
  }

  /** Returns a whole number that fits into an int. */
  public int count(String name) {
    long number = number(name);
    return number == (int) number ? (int) number : malformed(name, "a 32-bit integer", 0);
  }

  /** Returns any number. */
  public double decimal(String name) {
    return as(name, Number.class, "a number", 0).doubleValue();
  }

  /** Returns a duration that is stored in nanoseconds. */
  public Duration nanos(String name) {
    return Duration.ofNanos(number(name));
  }

  /** Returns a duration that is stored in ISO 8601. */
  public Duration duration(String name) {
    try {
      return Duration.parse(text(name));
    } catch (DateTimeException e) {
      return malformed(name, "a duration such as PT30S", Duration.ZERO);
    }
  }

  /** Returns an instant that is stored in ISO 8601. */
  public Instant instant(String name) {
    try {
      return Instant.parse(text(name));
    } catch (DateTimeException e) {
      return malformed(name, "an instant such as 2026-01-01T00:00:00Z", Instant.EPOCH);
    }
  }

  /** Returns the constant that a {@link #word} names. A lenient reader defaults to the first. */
  public <E extends Enum<E>> E constant(String name, Class<E> kind) {
    return constant(name, kind.getEnumConstants()[0]);
  }

  /** Returns the constants that a list of such words names. */
  public <E extends Enum<E>> List<E> constants(String name, Class<E> kind) {
    return texts(name).stream()
        .map(word -> new PlainFields(Map.of(name, word), path, isStrict).constant(name, kind))
        .toList();
  }

  /** Returns the constant that a {@link #word} names, with a default for a lenient reader. */
  public <E extends Enum<E>> E constant(String name, E otherwise) {
    return Stream.of(otherwise.getDeclaringClass().getEnumConstants())
        .filter(one -> word(one).equals(text(name)))
        .findFirst()
        .orElseGet(() -> malformed(name, "a value that this version of Ordeal knows", otherwise));
  }

  /** Returns a constant as it is stored, such as {@code not-applicable}. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a nested object. */
  public PlainFields object(String name) {
    return new PlainFields(as(name, Map.class, "an object", Map.of()), path + name + ".", isStrict);
  }

  /** Returns a nested object that may be missing. */
  public Optional<PlainFields> maybeObject(String name) {
    return maybe(name, PlainFields::object);
  }

  /** Reads each field of a nested object, in order. */
  public <T> Map<String, T> entries(String name, BiFunction<PlainFields, String, T> reader) {
    PlainFields object = object(name);
    var all = new LinkedHashMap<String, T>();
    for (Object key : object.map.keySet()) {
      all.put(String.valueOf(key), reader.apply(object, String.valueOf(key)));
    }
    return all;
  }

  /** Returns a list of strings. */
  public List<String> texts(String name) {
    return list(name, String.class, "strings").stream().map(String::valueOf).toList();
  }

  /**
   * Returns a list of strings that may be missing. A malformed one never reads as an empty list.
   */
  public Optional<List<String>> maybeTexts(String name) {
    return maybe(name, PlainFields::texts).filter(any -> plain(name) instanceof List);
  }

  /** Reads each object of a list, except those that lack one of the required fields. */
  public <T> List<T> objects(String name, Function<PlainFields, T> reader, String... required) {
    List<?> items = list(name, Map.class, "objects");
    return IntStream.range(0, items.size())
        .filter(at -> items.get(at) instanceof Map)
        .mapToObj(at -> new PlainFields(items.get(at), path + name + "[" + at + "].", isStrict))
        .filter(item -> Stream.of(required).allMatch(item::has))
        .map(reader)
        .toList();
  }

  private List<?> list(String name, Class<?> kind, String what) {
    List<?> all = as(name, List.class, "a list", List.of());
    return all.stream().allMatch(kind::isInstance)
        ? all
        : malformed(name, "a list of " + what, all);
  }

  private <T> T as(String name, Class<T> kind, String what, T otherwise) {
    Object value = plain(name);
    return kind.isInstance(value) ? kind.cast(value) : malformed(name, what, otherwise);
  }

  /** Rejects a field that is not what was expected. A lenient reader returns the default. */
  public <T> T malformed(String name, String expected, T otherwise) {
    if (isStrict) {
      String problem = has(name) ? " is not " + expected : " is missing";
      throw new IllegalArgumentException("field " + path + name + problem);
    }
    return otherwise;
  }
}
