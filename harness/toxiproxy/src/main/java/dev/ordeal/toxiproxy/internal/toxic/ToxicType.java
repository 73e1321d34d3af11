package dev.ordeal.toxiproxy.internal.toxic;

import dev.ordeal.toxiproxy.model.Fields;
import dev.ordeal.toxiproxy.model.Refusal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A type of toxic, such as {@code latency}.
 *
 * @param name the name in the API
 * @param attributes its settings, in display order
 * @param queueChunks the capacity of its input queue, in chunks
 * @param factory creates the behaviour for a link
 * @param check validates the settings
 */
public record ToxicType(
    String name, List<Attribute> attributes, int queueChunks, Factory factory, Check check) {
  /** Creates the running instance of a toxic for one direction of one connection. */
  @FunctionalInterface
  public interface Factory {
    /**
     * Returns the behaviour of the toxic for one link.
     *
     * @param random the link's own source of randomness
     * @param now the event loop's time, in nanoseconds
     */
    Behaviour start(Attributes attributes, SplittableRandom random, long now);
  }

  /** Validates the settings of a toxic as a whole. */
  @FunctionalInterface
  public interface Check {
    /**
     * Validates the settings.
     *
     * @throws Refusal with status 400 if they are invalid
     */
    void check(Attributes attributes);
  }

  /** Creates a type with a copy of the list. */
  public ToxicType {
    attributes = List.copyOf(attributes);
  }

  /**
   * Returns a toxic type that does not validate its attribute values, and whose input queue holds
   * one chunk.
   */
  static ToxicType of(String name, Factory factory, Attribute... attributes) {
    return new ToxicType(name, List.of(attributes), 1, factory, any -> {});
  }

  ToxicType withQueue(int chunks) {
    return new ToxicType(name, attributes, chunks, factory, check);
  }

  ToxicType withCheck(Check newCheck) {
    return new ToxicType(name, attributes, queueChunks, factory, newCheck);
  }

  /**
   * Reads the attributes of a new toxic from an API request. Attributes that the request omits are
   * 0.
   */
  Attributes read(Fields given) {
    Map<String, Number> zeroes = new LinkedHashMap<>();
    attributes.forEach(attribute -> zeroes.put(attribute.name(), 0L));
    return read(given, new Attributes(zeroes));
  }

  /**
   * Reads the attributes of an existing toxic from an update request. Attributes that the request
   * omits keep their current values.
   *
   * @throws Refusal with status 400 if a value has the wrong type, or validation fails
   */
  Attributes read(Fields given, Attributes current) {
    Map<String, Number> values = new LinkedHashMap<>(current.values());
    for (Attribute attribute : attributes) {
      String key = attribute.name();
      if (attribute.fraction()) {
        given.fraction(key).ifPresent(value -> values.put(key, value));
      } else {
        given.whole(key).ifPresent(value -> values.put(key, value));
      }
    }
    Attributes read = new Attributes(values);
    check.check(read);
    return read;
  }
}
