package dev.ordeal.agent;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The template of the class that instrumented code calls. {@link Bridge} defines it in {@code
 * java.lang}, where every class loader and module sees it. It must refer only to classes of {@code
 * java.base}, and has no nested classes or lambdas.
 */
@SuppressWarnings({"NullAway.Init", "NonFinalStaticField"}) // The bridge sets the fields.
public final class Hook {
  public static volatile Function<Integer, BiConsumer<@Nullable Object, @Nullable Object>> points;
  public static volatile Function<@Nullable Object[], @Nullable Object> calls;
  public static volatile Consumer<String> mains;
  public static volatile AtomicBoolean active;
  public static volatile LongSupplier millis;
  public static volatile UnaryOperator<Object> instants;

  private Hook() {}

  /** Is called at the entry and the exits of an instrumented method. */
  public static void point(@Nullable Object subject, @Nullable Object detail, int id) {
    if (active.get()) {
      points.apply(id).accept(subject, detail);
    }
  }

  /** Is called at the entry of a main method whose class is not on the class path. */
  public static void launched(String type) {
    mains.accept(type);
  }

  /** Replaces a call without arguments. */
  public static @Nullable Object call(Object target, int id) {
    return calls.apply(new @Nullable Object[] {id, target});
  }

  /** Replaces a call with one argument. */
  public static @Nullable Object call(Object target, @Nullable Object first, int id) {
    return calls.apply(new @Nullable Object[] {id, target, first});
  }

  /** Replaces a call with two arguments. */
  public static @Nullable Object call(
      Object target, @Nullable Object first, @Nullable Object second, int id) {
    return calls.apply(new @Nullable Object[] {id, target, first, second});
  }

  /** Replaces {@link System#currentTimeMillis}. */
  public static long currentTimeMillis() {
    return millis.getAsLong();
  }

  /** Skews the result of {@code Clock.currentInstant}. */
  public static Object skewed(Object instant) {
    return instants.apply(instant);
  }
}
