package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Decimals;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.harness.internal.json.ExactJson;
import dev.ordeal.harness.internal.json.PlainJson;
import dev.ordeal.workloads.internal.RowList;
import dev.ordeal.workloads.internal.actions.JsonRow.Field;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Filters JSON items, and selects their fields as the rows of an observer. Instances are immutable.
 *
 * <p>A field is a name, or a JSON Pointer such as {@code /request/body/id}. Text that contains JSON
 * is parsed on the way, so an item may also be the text of a message. The empty field is the item.
 */
public final class JsonFields {
  /** Selects every item. */
  public static final JsonFields ALL = new JsonFields(List.of(), Optional.empty());

  private record Condition(String field, Object wanted) {
    boolean holds(@Nullable Object item) {
      Object found = value(item, field);
      return wanted.equals(ObservedIds.normalized(found))
          || (found instanceof BigDecimal decimal
              && wanted.equals(ObservedIds.normalized(Decimals.canonical(decimal))));
    }
  }

  private final List<Condition> conditions;
  private final Optional<String> key;

  private JsonFields(List<Condition> conditions, Optional<String> key) {
    this.conditions = conditions;
    this.key = key;
  }

  /** Returns a copy that keeps only the items in which a field has a value. */
  public JsonFields where(String field, Object value) {
    var condition =
        new Condition(
            Objects.requireNonNull(field, "field"),
            ObservedIds.normalized(Objects.requireNonNull(value, "value")));
    return new JsonFields(Stream.concat(conditions.stream(), Stream.of(condition)).toList(), key);
  }

  /** Returns a copy that drops an item if an earlier one has the same value in a field. */
  public JsonFields distinctBy(String field) {
    return new JsonFields(conditions, Optional.of(field));
  }

  /**
   * Returns one row for each selected item: a scalar for one field, and otherwise a list.
   *
   * @throws IllegalStateException if all items lack a field
   */
  public RowList rows(List<?> items, List<String> fields) {
    List<?> matching = items.stream().map(JsonFields::parsed).toList();
    for (Condition condition : conditions) {
      requireInAny(matching, condition.field);
      matching = matching.stream().filter(condition::holds).toList();
    }
    if (key.isPresent()) {
      requireInAny(matching, key.get());
    }
    var keys = new HashSet<Object>();
    var selected = matching.stream().filter(item -> isFirst(item, keys)).toList();
    fields.forEach(field -> requireInAny(selected, field));
    var rows = new RowList(fields.size());
    for (Object item : selected) {
      rows.addRow(
          new JsonRow(fields.stream().<@Nullable Object>map(field -> cell(item, field)).toList()));
    }
    return rows;
  }

  /** Returns whether an item satisfies every condition. */
  public boolean matches(@Nullable Object item) {
    return conditions.stream().allMatch(one -> one.holds(item));
  }

  /** Returns whether the rows of these fields can never repeat. */
  public boolean hidesDuplicatesOf(List<String> fields) {
    return key.filter(field -> fields.equals(List.of(field))).isPresent();
  }

  private boolean isFirst(@Nullable Object item, Set<Object> keys) {
    return key.map(field -> value(item, field)).map(keys::add).orElse(true);
  }

  /**
   * Seed data may lack a field. So may damaged data, once an item has shown that the name is right.
   */
  private static void requireInAny(List<?> items, String field) {
    var context = ObserverContext.current();
    var wasSeen = context.remembered(field, AtomicBoolean.class, AtomicBoolean::new);
    int seeded =
        context.remembered(field, Integer.class, () -> context.mustShowRows() ? items.size() : 0);
    if (items.stream().anyMatch(item -> value(item, field) != null)) {
      wasSeen.set(true);
    } else if (items.size() > seeded && !wasSeen.get()) {
      throw new IllegalStateException(
          ("there is no field '%s' in %s. Check its name. If the server omits it, read the whole"
                  + " item with the field \"\"")
              .formatted(field, ObservedIds.excerpt(items.subList(0, 1))));
    }
  }

  /** Returns the value of a field, or null if there is none. */
  public static @Nullable Object value(@Nullable Object item, String field) {
    return JsonRow.orNull(cell(item, field));
  }

  /** Returns the value of a field, or {@code OMITTED} if an object lacks it or its parent. */
  private static @Nullable Object cell(@Nullable Object item, String field) {
    if (field.isEmpty()) {
      return item;
    } else if (!field.startsWith("/")) {
      return !(parsed(item) instanceof Map<?, ?> object)
          ? null
          : object.containsKey(field) ? object.get(field) : Field.OMITTED;
    }
    Object found = item;
    for (String token : field.substring(1).split("/", -1)) {
      Object whole = parsed(found);
      String name = token.replace("~1", "/").replace("~0", "~");
      if (whole instanceof Map<?, ?> object && !object.containsKey(name)) {
        found = inAnyCase(object, name);
      } else if (found != Field.OMITTED) {
        found = PlainJson.at(whole, "/" + token);
      }
    }
    return found;
  }

  /** The case of a recorded header's name depends on the version of HTTP. */
  private static @Nullable Object inAnyCase(Map<?, ?> object, String name) {
    for (var entry : object.entrySet()) {
      if (name.equalsIgnoreCase(String.valueOf(entry.getKey()))) {
        return entry.getValue();
      }
    }
    return Field.OMITTED;
  }

  /** Returns the JSON object or array in a text, and any other value as it is. */
  public static @Nullable Object parsed(@Nullable Object value) {
    return value instanceof String text
            && (text.stripLeading().startsWith("{") || text.stripLeading().startsWith("["))
        ? ExactJson.read(text).map(PlainJson.Read::value).orElse(text)
        : value;
  }
}
