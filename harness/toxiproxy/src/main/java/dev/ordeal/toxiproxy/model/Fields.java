package dev.ordeal.toxiproxy.model;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON object as Go's decoder reads them into a struct. Keys are
 * case-insensitive, unknown keys are ignored, null counts as absent, the last duplicate wins, and
 * an integer has no decimal point or exponent. A value of the wrong type is rejected with status
 * 400.
 */
public final class Fields {
  private static final Pattern WHOLE = Pattern.compile("-?[0-9]+");
  private static final BigInteger MIN = BigInteger.valueOf(Long.MIN_VALUE);
  private static final BigInteger MAX = BigInteger.valueOf(Long.MAX_VALUE);

  private final JsonObject object;

  private Fields(JsonObject object) {
    this.object = object;
  }

  /** Returns an object without fields. */
  public static Fields none() {
    return new Fields(new JsonObject());
  }

  /**
   * Returns the fields of a JSON object. JSON null counts as an empty object.
   *
   * @param what the name of the value in error messages
   * @throws Refusal with status 400 for any other value
   */
  public static Fields of(String what, JsonElement value) {
    if (value.isJsonNull()) {
      return none();
    }
    if (!value.isJsonObject()) {
      throw wrong(what, "an object", value);
    }
    return new Fields(value.getAsJsonObject());
  }

  /**
   * Checks that this object has no unknown fields.
   *
   * @throws Refusal with status 400, naming the first field that is not in {@code known}
   */
  public void allowOnly(String what, Collection<String> known) {
    List<String> others = others(known);
    if (!others.isEmpty()) {
      String has = known.isEmpty() ? "none" : String.join(", ", known);
      throw Refusal.badBody(what + " has no field " + others.get(0) + "; it has " + has);
    }
  }

  /** Returns the keys that are not in {@code known}. */
  public List<String> others(Collection<String> known) {
    return object.keySet().stream()
        .filter(key -> known.stream().noneMatch(key::equalsIgnoreCase))
        .toList();
  }

  /** Returns a string field, or empty if it is absent. */
  public Optional<String> text(String key) {
    return get(key)
        .map(value -> {
          if (value instanceof JsonPrimitive primitive && primitive.isString()) {
            return primitive.getAsString();
          }
          throw wrong(key, "a string", value);
        });
  }

  /** Returns the strings of an array, or none if the field is absent. */
  public List<String> texts(String key) {
    JsonElement value = get(key).orElseGet(JsonArray::new);
    if (!value.isJsonArray()) {
      throw wrong(key, "an array of strings", value);
    }
    List<String> texts = new ArrayList<>();
    for (JsonElement entry : value.getAsJsonArray()) {
      if (!(entry instanceof JsonPrimitive primitive && primitive.isString())) {
        throw wrong(key, "an array of strings", value);
      }
      texts.add(primitive.getAsString());
    }
    return texts;
  }

  /** Returns a boolean field, or empty if it is absent. */
  public Optional<Boolean> flag(String key) {
    return get(key)
        .map(value -> {
          if (value instanceof JsonPrimitive primitive && primitive.isBoolean()) {
            return primitive.getAsBoolean();
          }
          throw wrong(key, "true or false", value);
        });
  }

  /** Returns a 64-bit integer field, or empty if it is absent. */
  public Optional<Long> whole(String key) {
    return get(key).map(value -> whole(key, value));
  }

  private static long whole(String key, JsonElement value) {
    if (value instanceof JsonPrimitive primitive
        && primitive.isNumber()
        && WHOLE.matcher(primitive.getAsString()).matches()) {
      return inRange(key, primitive);
    }
    throw wrong(key, "a whole number", value);
  }

  /** Returns a numeric field that may have a fraction, or empty if it is absent. */
  public Optional<Double> fraction(String key) {
    return get(key)
        .map(value -> {
          if (value instanceof JsonPrimitive primitive && primitive.isNumber()) {
            return new BigDecimal(primitive.getAsString()).doubleValue();
          }
          throw wrong(key, "a number", value);
        });
  }

  /** Returns a nested object. An absent one is returned as an object without fields. */
  public Fields object(String key) {
    return get(key).map(value -> of(key, value)).orElseGet(Fields::none);
  }

  /** Returns an array of objects, or an empty Optional if the field is absent. */
  public Optional<List<Fields>> objects(String key) {
    return get(key).map(value -> objects(key, value));
  }

  /**
   * Reads an array of objects.
   *
   * @throws Refusal with status 400 for any other value
   */
  public static List<Fields> objects(String what, JsonElement value) {
    if (!value.isJsonArray()) {
      throw wrong(what, "an array", value);
    }
    List<Fields> fields = new ArrayList<>();
    value.getAsJsonArray().forEach(entry -> fields.add(of(what, entry)));
    return fields;
  }

  /**
   * Reads an array of integers.
   *
   * @throws Refusal with status 400 for any other value
   */
  public static List<Long> wholes(String what, JsonElement value) {
    if (!value.isJsonArray()) {
      throw wrong(what, "an array", value);
    }
    List<Long> wholes = new ArrayList<>();
    value.getAsJsonArray().forEach(entry -> wholes.add(whole(what, entry)));
    return wholes;
  }

  private Optional<JsonElement> get(String key) {
    @Nullable JsonElement found = null;
    for (Map.Entry<String, JsonElement> entry : object.entrySet()) {
      if (entry.getKey().equalsIgnoreCase(key) && !entry.getValue().isJsonNull()) {
        found = entry.getValue();
      }
    }
    return Optional.ofNullable(found);
  }

  private static long inRange(String key, JsonPrimitive number) {
    String digits = number.getAsString();
    if (digits.length() <= 20) {
      BigInteger value = new BigInteger(digits);
      if (value.compareTo(MIN) >= 0 && value.compareTo(MAX) <= 0) {
        return value.longValueExact();
      }
    }
    throw wrong(key, "a whole number of 64 bits", number);
  }

  private static Refusal wrong(String key, String expected, JsonElement actual) {
    String text = actual.toString();
    String shown = text.length() <= 40 ? text : text.substring(0, 40) + "...";
    return Refusal.badBody(key + " must be " + expected + ", was " + shown);
  }
}
