package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Decimals;
import dev.ordeal.harness.internal.json.ExactJson;
import dev.ordeal.harness.internal.json.PlainJson;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.workloads.internal.actions.JsonRow.Field;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of one row's content with what was sent. It lists the zero values that the row has
 * and lacks, because only {@link OmittedZeros} knows whether the server omits them.
 */
final class ContentMatch {
  /**
   * A value that Go and Protocol Buffers leave out of JSON, in one field.
   *
   * @param path the JSON Pointer of the field in the content
   */
  record Zero(String path, String value) {}

  private static final Set<String> SCALAR_ZEROS = Set.of("", "0", "false");

  /** Go also writes these as null. */
  private static final Set<String> EMPTY = Set.of("[]", "{}");

  private final Set<Zero> present = new LinkedHashSet<>();
  private final Set<Zero> absent = new LinkedHashSet<>();
  private final Set<Zero> required;
  private final @Nullable Object wanted;
  private final @Nullable Object stored;
  private final boolean matches;

  /** Compares content, in which any zero value but the required ones may be absent. */
  ContentMatch(@Nullable Object wanted, @Nullable Object stored, Set<Zero> required) {
    this.wanted = wanted;
    this.stored = stored;
    this.required = required;
    matches = matches("", wanted, stored);
  }

  /** Returns whether the row has the content, except for its {@link #absent} zero values. */
  boolean matches() {
    return matches;
  }

  /** Returns the zero values that were sent, and that the row has. */
  Set<Zero> present() {
    return present;
  }

  /** Returns the zero values that were sent, and that the row lacks. */
  Set<Zero> absent() {
    return absent;
  }

  /** Returns the stored fields that do not match. Those that the server added may keep changing. */
  @Nullable Object storedDifference() {
    return shown(differing("", stored, wanted, stored));
  }

  /** Returns the sent fields that do not match. */
  @Nullable Object sentDifference() {
    return shown(differing("", wanted, wanted, stored));
  }

  private static @Nullable Object shown(@Nullable Object value) {
    Object plain =
        ExactJson.plain(
            value instanceof List<?> cells
                ? cells.stream().<@Nullable Object>map(JsonRow::orNull).toList()
                : JsonRow.orNull(value));
    String json = PlainJson.write(plain);
    return Secrets.redact(json).equals(json) ? plain : Secrets.redact(json);
  }

  private @Nullable Object differing(
      String path, @Nullable Object side, @Nullable Object wanted, @Nullable Object stored) {
    if (ExactJson.node(wanted) instanceof Map<?, ?> fields
        && node(stored) instanceof Map<?, ?> all
        && node(side) instanceof Map<?, ?> own) {
      var some = new TreeMap<String, @Nullable Object>();
      fields.forEach((key, value) -> {
        String name = ExactJson.name(key);
        if (!matches(path + "/" + name, value, field(all, key))) {
          some.put(name, differing(path + "/" + name, field(own, key), value, field(all, key)));
        }
      });
      return some;
    }
    return JsonRow.orNull(side);
  }

  private static @Nullable Object node(@Nullable Object stored) {
    return stored == Field.OMITTED ? null : ExactJson.node(JsonFields.parsed(stored));
  }

  private static @Nullable Object field(Map<?, ?> object, @Nullable Object key) {
    String name = ExactJson.name(key);
    for (var entry : object.entrySet()) {
      if (name.equals(ExactJson.name(entry.getKey()))) {
        return entry.getValue();
      }
    }
    return Field.OMITTED;
  }

  private boolean matches(String path, @Nullable Object sent, @Nullable Object stored) {
    Object wanted = ExactJson.node(sent);
    Object value = JsonRow.orNull(stored);
    if (sent == null || wanted == null) {
      return value == null;
    }
    boolean isEqual = value != null && isEqual(path, sent, wanted, value);
    String text = wanted instanceof Number && isSameNumber(wanted, 0) ? "0" : wanted.toString();
    boolean isEmpty = EMPTY.contains(text);
    if (!isEmpty && !SCALAR_ZEROS.contains(text)) {
      return isEqual;
    }
    var zero = new Zero(path, text);
    if (isEqual) {
      present.add(zero);
    } else if ((stored == Field.OMITTED || (stored == null && isEmpty))
        && !required.contains(zero)) {
      absent.add(zero);
      return true;
    }
    return isEqual;
  }

  /** Compares every part, even after a difference, to find all zero values. */
  private boolean isEqual(String path, Object sent, Object wanted, Object stored) {
    boolean isEqual = true;
    if (wanted instanceof Map<?, ?> fields) {
      if (!(node(stored) instanceof Map<?, ?> all)) {
        return sent instanceof Record && sent.toString().equals(stored.toString());
      }
      for (var one : fields.entrySet()) {
        String name = ExactJson.name(one.getKey());
        isEqual &= matches(path + "/" + name, one.getValue(), field(all, name));
      }
      return isEqual;
    } else if (wanted instanceof List<?> items) {
      List<?> all = node(stored) instanceof List<?> list ? list : Collections.singletonList(stored);
      for (int i = 0; i < Math.min(all.size(), items.size()); i++) {
        isEqual &= matches(path + "/" + i, items.get(i), all.get(i));
      }
      return (isEqual && all.size() == items.size())
          || (!(sent instanceof List) && sent.toString().equals(stored.toString()));
    }
    String text = String.valueOf(ExactJson.node(stored));
    return sent.toString().equals(stored.toString())
        || wanted.toString().equals(text)
        || (sent instanceof Number
            ? isSameNumber(sent, text)
            : !(sent instanceof CharSequence) && isSameInstant(wanted.toString(), text));
  }

  /** A binary fraction is compared in its own precision, and any other number exactly. */
  private static boolean isSameNumber(Object sent, Object stored) {
    try {
      var number = new BigDecimal(stored.toString());
      if (sent instanceof Float real) {
        return real.floatValue() == number.floatValue();
      } else if (sent instanceof Double real) {
        return real.doubleValue() == number.doubleValue();
      }
      var exact = new BigDecimal(sent.toString());
      return exact.compareTo(number) == 0 || exact.compareTo(Decimals.canonical(number)) == 0;
    } catch (NumberFormatException other) {
      return false;
    }
  }

  private static boolean isSameInstant(String sent, String stored) {
    try {
      return OffsetDateTime.parse(sent).isEqual(OffsetDateTime.parse(stored));
    } catch (DateTimeParseException other) {
      return false;
    }
  }
}
