package dev.ordeal.systems.service;

import dev.ordeal.systems.port.MalformedBodyException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the fields of a request to a key-value store. */
public final class KeyFields {

  private KeyFields() {}

  /**
   * Returns the {@code key} field, an integer or a string, as a string. The keys 7 and "7" are the
   * same.
   *
   * @throws MalformedBodyException if the field is missing or has another type
   */
  public static String key(Map<String, @Nullable Object> body) {
    Object key = body.get("key");
    if (key instanceof Long || key instanceof String) {
      return key.toString();
    }
    throw new MalformedBodyException("the field 'key' is " + key + ", not an integer or a string");
  }

  /**
   * Returns a field that holds a non-null value of any type.
   *
   * @throws MalformedBodyException if the field is missing or null
   */
  public static Object value(Map<String, @Nullable Object> body, String field) {
    Object value = body.get(field);
    if (value == null) {
      throw new MalformedBodyException("the field '" + field + "' is missing or null");
    }
    return value;
  }
}
