package dev.ordeal.toxiproxy.internal.toxic;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The settings of a toxic: a number for every attribute of its type. */
public record Attributes(Map<String, Number> values) {
  /** Creates attributes from an order-preserving copy of the map. */
  public Attributes {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }

  /**
   * Returns an integer attribute.
   *
   * @throws IllegalArgumentException if there is no such attribute
   */
  public long whole(String name) {
    return value(name).longValue();
  }

  /**
   * Returns a floating-point attribute.
   *
   * @throws IllegalArgumentException if there is no such attribute
   */
  public double fraction(String name) {
    return value(name).doubleValue();
  }

  /** Converts an attribute from milliseconds to nanoseconds, saturating on overflow. */
  public long millisToNanos(String name) {
    return TimeUnit.MILLISECONDS.toNanos(whole(name));
  }

  private Number value(String name) {
    Number value = values.get(name);
    if (value == null) {
      throw new IllegalArgumentException("no attribute " + name + " in " + values.keySet());
    }
    return value;
  }
}
