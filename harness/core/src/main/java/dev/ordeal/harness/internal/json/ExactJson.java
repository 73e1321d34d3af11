package dev.ordeal.harness.internal.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import dev.ordeal.history.PlainData;
import dev.ordeal.history.internal.StrictJson;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the values of an application and JSON. Unlike {@link PlainJson}, it keeps every
 * digit of a decimal, so its values do not always fit into a history.
 */
public final class ExactJson {
  private static final Gson GSON =
      new GsonBuilder().setObjectToNumberStrategy(ExactJson::number).create();

  /** The types whose {@code toString()} is their usual form in JSON. */
  private static final List<Class<?>> TEXTS =
      List.of(
          CharSequence.class,
          Character.class,
          UUID.class,
          URI.class,
          URL.class,
          Currency.class,
          ZoneId.class,
          TemporalAccessor.class,
          TemporalAmount.class);

  private ExactJson() {}

  /**
   * Returns a value as JSON.
   *
   * @throws IllegalArgumentException if a part of it has no {@linkplain #node form in JSON}
   */
  public static String write(@Nullable Object value) {
    return PlainJson.GSON.toJson(tree(value, ExactJson::encodable, 0));
  }

  /**
   * Parses a text, or returns empty if it is not JSON. The value is that of {@link PlainJson#read},
   * but has a {@code BigDecimal} where a double would lose digits.
   */
  public static Optional<PlainJson.Read> read(String text) {
    try {
      var reader = StrictJson.reader(text, PlainData.MAX_DEPTH);
      Object value = GSON.getAdapter(Object.class).read(reader);
      return reader.peek() == JsonToken.END_DOCUMENT
          ? Optional.of(
              new PlainJson.Read(
                  tree(value, leaf -> leaf instanceof BigDecimal ? leaf : plainLeaf(leaf), 0)))
          : Optional.empty();
    } catch (IOException | JsonParseException | IllegalArgumentException other) {
      return Optional.empty();
    }
  }

  /** Returns a value as plain data for a history, with text for the parts that are not plain. */
  public static @Nullable Object plain(@Nullable Object value) {
    return PlainData.of(tree(value, ExactJson::plainOrText, 0));
  }

  /**
   * Converts the outermost level of a value to a boolean, a number, a string, a map or a list, as
   * JSON libraries commonly do. Returns a value of an unknown type as it is.
   */
  public static @Nullable Object node(@Nullable Object value) {
    if (value == null || value instanceof String || value instanceof Long) {
      return value;
    } else if (value instanceof Float real) {
      return Double.valueOf(real.toString());
    } else if (value instanceof Optional<?> optional) {
      return node(optional.orElse(null));
    } else if (value instanceof Enum<?> constant) {
      return constant.name();
    } else if (value instanceof byte[] bytes) {
      return Base64.getEncoder().encodeToString(bytes);
    } else if (value.getClass().isArray()) {
      return IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList();
    } else if (value instanceof Collection<?> items) {
      return items instanceof List ? items : new ArrayList<>(items);
    } else if (value instanceof Record record) {
      return components(record);
    } else if (value instanceof Locale locale) {
      return locale.toLanguageTag();
    }
    return timeOrText(value);
  }

  /** RFC 3339 needs the seconds, which {@code toString()} omits if they are zero. */
  private static Object timeOrText(Object value) {
    if (value instanceof OffsetDateTime || value instanceof ZonedDateTime) {
      return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format((TemporalAccessor) value);
    } else if (value instanceof LocalDateTime time) {
      return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
    } else if (value instanceof LocalTime || value instanceof OffsetTime) {
      return DateTimeFormatter.ISO_TIME.format((TemporalAccessor) value);
    } else if (value instanceof Date date) {
      return instant(date);
    }
    return TEXTS.stream().anyMatch(type -> type.isInstance(value)) ? value.toString() : value;
  }

  @SuppressWarnings("JavaUtilDate") // It is the user's value.
  private static String instant(Date date) {
    try {
      return date.toInstant().toString();
    } catch (UnsupportedOperationException dateOrTimeOfSql) {
      return date.toString();
    }
  }

  private static Map<String, @Nullable Object> components(Record record) {
    var fields = new LinkedHashMap<String, @Nullable Object>();
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      var accessor = component.getAccessor();
      accessor.trySetAccessible();
      try {
        fields.put(component.getName(), accessor.invoke(record));
      } catch (ReflectiveOperationException closed) {
        throw new IllegalArgumentException(
            "cannot read the component %s of %s: make the record public, or use a Map"
                .formatted(component.getName(), record.getClass().getName()),
            closed);
      }
    }
    return fields;
  }

  private static @Nullable Object tree(
      @Nullable Object value, UnaryOperator<Object> leaves, int depth) {
    Object node = node(value);
    if (depth > PlainData.MAX_DEPTH) {
      throw new IllegalArgumentException(
          "a value is nested deeper than " + PlainData.MAX_DEPTH + " lists and maps: flatten it");
    } else if (node instanceof Map<?, ?> object) {
      var fields = new LinkedHashMap<String, @Nullable Object>();
      object.forEach((key, item) -> fields.put(name(key), tree(item, leaves, depth + 1)));
      return fields;
    } else if (node instanceof List<?> array) {
      var items = new ArrayList<@Nullable Object>();
      array.forEach(item -> items.add(tree(item, leaves, depth + 1)));
      return items;
    }
    return node == null ? null : leaves.apply(node);
  }

  /** Returns the name of the field for the key of a map. */
  public static String name(@Nullable Object key) {
    Object node = node(key);
    if (node instanceof String || node instanceof Number || node instanceof Boolean) {
      return node.toString();
    }
    throw new IllegalArgumentException("a map key must be a string or a number, but was " + key);
  }

  private static Object encodable(Object leaf) {
    if (leaf instanceof BigDecimal || leaf instanceof BigInteger) {
      return leaf;
    } else if (leaf instanceof Number || leaf instanceof String || leaf instanceof Boolean) {
      return plainLeaf(leaf);
    }
    throw new IllegalArgumentException(
        ("cannot encode a value of type %s as JSON: use a record or a Map, or encode it yourself"
                + " and call body(text, \"application/json\")")
            .formatted(leaf.getClass().getName()));
  }

  private static Object plainOrText(Object leaf) {
    if (leaf instanceof BigDecimal decimal && decimal.scale() != 0) {
      return isDouble(decimal) ? (Object) decimal.doubleValue() : decimal.toPlainString();
    }
    try {
      return plainLeaf(leaf);
    } catch (IllegalArgumentException notPlain) {
      return leaf.toString();
    }
  }

  private static Object plainLeaf(Object leaf) {
    return Objects.requireNonNull(PlainData.of(leaf));
  }

  private static boolean isDouble(BigDecimal decimal) {
    double nearest = decimal.doubleValue();
    return Double.isFinite(nearest) && BigDecimal.valueOf(nearest).compareTo(decimal) == 0;
  }

  /** A number beyond the range of a double stays one, so that no exponent is ever spelled out. */
  private static Number number(JsonReader reader) throws IOException {
    String text = reader.nextString();
    Number plain = PlainJson.number(text);
    if (plain instanceof Double real && Double.isFinite(real) && real != 0) {
      var exact = new BigDecimal(text);
      return isDouble(exact) ? real : exact;
    }
    return plain;
  }
}
