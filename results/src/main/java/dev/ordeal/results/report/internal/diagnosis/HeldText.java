package dev.ordeal.results.report.internal.diagnosis;

import dev.ordeal.checkers.models.FencedLock;
import dev.ordeal.results.report.internal.ValueText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Formats the state of a checker's model, such as the value of a register, for display in a report.
 */
final class HeldText {
  private static final int WIDTH = 80;

  private HeldText() {}

  static String of(@Nullable Object state) {
    if (state instanceof Optional<?> value) {
      return of(value.orElse(null));
    }
    if (state instanceof FencedLock.State lock) {
      String holder = lock.owner() < 0 ? "free" : "held by p" + lock.owner();
      return holder + ", token " + lock.granted() + "; value " + of(lock.value());
    }
    if (state instanceof Boolean isLocked) {
      return isLocked ? "held" : "free";
    }
    return state == null ? "nil" : ValueText.of(state, WIDTH);
  }
}
