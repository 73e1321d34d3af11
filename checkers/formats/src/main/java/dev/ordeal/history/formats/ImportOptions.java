package dev.ordeal.history.formats;

import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Options for importing a history that another tool recorded.
 *
 * @param limits the size limits beyond which the input is rejected
 * @param order whether the ops are ordered by their lines or by their timestamps
 * @param isFailedCasAnswer how to read a compare-and-set that is recorded as {@code fail} without
 *     an error. If true, it means that the register did not hold the expected value. If false, it
 *     only means that the operation had no effect
 * @param fields the name of the field for each meaning that the importer must not infer
 * @param ignoredFields the names of the fields that have no meaning
 * @param types the type of an op for each further word in its type, error or result
 */
public record ImportOptions(
    Limits limits,
    Order order,
    boolean isFailedCasAnswer,
    Map<String, String> fields,
    Set<String> ignoredFields,
    Map<String, Op.Type> types) {

  /**
   * Creates options with copies of the collections.
   *
   * @throws IllegalArgumentException if a meaning is unknown
   */
  public ImportOptions {
    fields.keySet().forEach(Meaning::named);
    fields = Map.copyOf(fields);
    ignoredFields = Set.copyOf(ignoredFields);
    types = Map.copyOf(types);
  }

  /** The criterion that determines the order of the ops of a file. */
  public enum Order {
    /**
     * Keep the ops in the order of their lines, unless their indexes or timestamps show that
     * several files were concatenated. This is the default.
     */
    TOLD_BY_FILE,
    /** Keep the ops in the order of their lines, regardless of their timestamps. */
    LINES,
    /** Sort the ops by their timestamps, regardless of the order of the lines. */
    TIMES,
    /** Keep only the order of each client's own ops, so that all clients are concurrent. */
    NONE
  }

  /** Returns the default options with the {@linkplain Limits#standard default limits}. */
  public static ImportOptions standard() {
    return of(Limits.standard());
  }

  /**
   * Returns the default options with the given limits: the order is {@link Order#TOLD_BY_FILE}, and
   * a failed compare-and-set implies nothing about the register.
   */
  public static ImportOptions of(Limits limits) {
    return new ImportOptions(limits, Order.TOLD_BY_FILE, false, Map.of(), Set.of(), Map.of());
  }

  /** Returns a copy of these options that orders the ops by the given criterion. */
  public ImportOptions orderedBy(Order newOrder) {
    return new ImportOptions(limits, newOrder, isFailedCasAnswer, fields, ignoredFields, types);
  }

  /**
   * Returns a copy of these options in which a failed compare-and-set without an error means that
   * the register did not hold the expected value.
   */
  public ImportOptions withFailedCasAsAnswer() {
    return new ImportOptions(limits, order, true, fields, ignoredFields, types);
  }

  /**
   * Returns a copy of these options in which a field has a meaning, as in {@code
   * withField("process", "client_id")}. An empty name declares that no field has that meaning.
   *
   * <p>The input or output of one function can be a list of fields or a map. For the meaning {@code
   * transfer.input}, the name {@code from:src,to:dst} makes a map whose {@code from} is the field
   * {@code src}, and whose {@code to} is the field {@code dst}. An empty name declares that the
   * function has no input. On the command line, these are {@code --field
   * transfer.input=from:src,to:dst} and {@code --field delete.input=}.
   *
   * <p>The unit of a duration must be in the name of its field, as in {@code took_ms}, in its
   * value, as in {@code 1.5ms}, or after the name, as in {@code took:ms}. A key becomes a part of
   * the value: with the key {@code x}, a write of 1 is {@code write [x 1]}.
   *
   * @param meaning one of process, type, f, value, input, output, key, time, start, end, duration,
   *     index and error, or the input or output of one function, such as {@code cas.input}
   * @param name a name, a path such as {@code request.key}, or several with commas between them
   * @throws IllegalArgumentException if the meaning is unknown
   */
  public ImportOptions withField(String meaning, String name) {
    var all = new HashMap<>(fields);
    all.put(meaning, name);
    return new ImportOptions(limits, order, isFailedCasAnswer, all, ignoredFields, types);
  }

  /** Returns a copy of these options in which the field with this name has no meaning. */
  public ImportOptions ignoringField(String name) {
    var all = new HashSet<>(ignoredFields);
    all.add(name);
    return new ImportOptions(limits, order, isFailedCasAnswer, fields, all, types);
  }

  /** Returns a copy of these options in which a word, such as {@code timeout}, names a type. */
  public ImportOptions withType(String word, Op.Type type) {
    var all = new HashMap<>(types);
    all.put(word, type);
    return new ImportOptions(limits, order, isFailedCasAnswer, fields, ignoredFields, all);
  }
}
