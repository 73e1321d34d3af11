package dev.ordeal.checkers.internal.custom;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the contents of a model's state, so that a modification of that state can be seen. */
public final class StateSnapshot {
  private final StringBuilder text = new StringBuilder();
  private final ArrayDeque<Object> open = new ArrayDeque<>();
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

  private StateSnapshot() {}

  /** Returns a text that changes if the state, or an object that it contains, is modified. */
  public static String of(@Nullable Object state) {
    if (isScalar(state)) {
      return String.valueOf(state);
    }
    var snapshot = new StateSnapshot();
    snapshot.add(state);
    while (!snapshot.open.isEmpty()) {
      snapshot.expand(snapshot.open.remove());
    }
    return snapshot.text.toString();
  }

  private static boolean isScalar(@Nullable Object value) {
    return value == null
        || value instanceof Number
        || value instanceof CharSequence
        || value instanceof Boolean
        || value instanceof Character
        || value instanceof Enum;
  }

  private void add(@Nullable Object value) {
    if (value == null || isScalar(value)) {
      text.append(value);
    } else if (visited.add(value)) {
      open.add(value);
    }
    text.append(',');
  }

  private void expand(Object value) {
    switch (value) {
      case Collection<?> items -> items.forEach(this::add);
      case Optional<?> optional -> add(optional.orElse(null));
      case Map<?, ?> map ->
          map.forEach((key, entry) -> {
            add(key);
            add(entry);
          });
      case Object array when array.getClass().isArray() -> {
        for (int i = 0; i < Array.getLength(array); i++) {
          add(Array.get(array, i));
        }
      }
      default -> expandObject(value);
    }
    text.append(';');
  }

  /** The fields of a class with a hash code of its own may be caches, and are not read. */
  private void expandObject(Object value) {
    Class<?> type = value.getClass();
    if (!type.isRecord()) {
      text.append(value.hashCode()).append(value);
      if (value.hashCode() != System.identityHashCode(value)) {
        return;
      }
    }
    for (; type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (isOfState(field)) {
          add(read(field, value));
        } else if (type.isRecord() && !Modifier.isStatic(field.getModifiers())) {
          text.append(value);
        }
      }
    }
  }

  /** A synthetic field refers to the enclosing object, such as the test. */
  private static boolean isOfState(Field field) {
    return !Modifier.isStatic(field.getModifiers())
        && !field.isSynthetic()
        && field.trySetAccessible();
  }

  private static @Nullable Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException impossible) {
      throw new LinkageError("the field was made accessible", impossible);
    }
  }
}
