package dev.ordeal.results.cli;

import dev.ordeal.checkers.Model;
import java.io.File;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Loads a user's model, named as {@code CLASS} or {@code CLASS#FIELD}, from the class path. */
final class ModelClass {
  /** Built-in models are named in kebab case. */
  private static final Pattern NAME = Pattern.compile("((?:\\w+\\.)*[A-Z][\\w$]*)(?:#(\\w+))?");

  private ModelClass() {}

  /**
   * Returns the model, or empty if the name does not have the form of a class name.
   *
   * @throws IllegalArgumentException if it cannot be loaded; the message has the cause and the fix
   */
  static Optional<Model<?>> load(String name) {
    var parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      Class<?> type = Class.forName(parts.group(1), false, ModelClass.class.getClassLoader());
      return Optional.of(parts.group(2) == null ? instance(type) : field(type, parts.group(2)));
    } catch (ClassNotFoundException | NoClassDefFoundError e) {
      throw new IllegalArgumentException(
          ("the class %s is missing: run java -cp ordeal.jar%sCLASSES %s, and name a nested"
                  + " class as Outer$Inner")
              .formatted(e.getMessage(), File.pathSeparator, Main.class.getName()),
          e);
    } catch (NoSuchMethodException | NoSuchFieldException | InstantiationException e) {
      throw unsuitable();
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new IllegalArgumentException(
          "creating it threw " + Objects.requireNonNullElse(e.getCause(), e), e);
    }
  }

  private static Model<?> instance(Class<?> type) throws ReflectiveOperationException {
    var constructor = type.getDeclaredConstructor();
    if (Model.class.isAssignableFrom(type) && constructor.trySetAccessible()) {
      return (Model<?>) constructor.newInstance();
    }
    throw unsuitable();
  }

  private static Model<?> field(Class<?> type, String name) throws ReflectiveOperationException {
    var field = type.getDeclaredField(name);
    if (Modifier.isStatic(field.getModifiers())
        && field.trySetAccessible()
        && field.get(null) instanceof Model<?> model) {
      return model;
    }
    throw unsuitable();
  }

  private static IllegalArgumentException unsuitable() {
    return new IllegalArgumentException(
        "name a class that implements Model and has a constructor without parameters, or a static"
            + " field that holds a Model, as CLASS#FIELD");
  }
}
