package dev.ordeal.toxiproxy.internal.toxic;

/**
 * One setting of a toxic type.
 *
 * @param name the name in the API
 * @param fraction whether the value may have a fraction; otherwise it is a 64-bit integer
 */
public record Attribute(String name, boolean fraction) {
  static Attribute whole(String name) {
    return new Attribute(name, false);
  }

  static Attribute fraction(String name) {
    return new Attribute(name, true);
  }
}
