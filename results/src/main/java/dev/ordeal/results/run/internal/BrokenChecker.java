package dev.ordeal.results.run.internal;

import dev.ordeal.checkers.internal.custom.Frames;
import java.util.Objects;
import java.util.stream.Stream;

/** Thrown when a checker fails without a verdict. The message gives the cause and a remedy. */
public final class BrokenChecker extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final long MEBIBYTE = 1 << 20;
  private static final int MOST_WRAPPERS = 10;

  /** Creates an exception for a checker that threw {@code cause}. */
  public BrokenChecker(Throwable cause) {
    super(text(cause), cause);
  }

  /** Returns a sentence that explains a checker's failure and suggests a remedy. */
  public static String text(Throwable thrown) {
    Throwable cause = exhaustion(thrown);
    if (cause instanceof OutOfMemoryError) {
      long heap = Runtime.getRuntime().maxMemory() / MEBIBYTE;
      return ("nothing was checked: out of memory with a heap of %d MB; raise it, for example with"
              + " -Xmx%dm, or check a shorter history")
          .formatted(heap, 4 * heap);
    }
    if (cause instanceof StackOverflowError) {
      return "nothing was checked: stack overflow"
          + where(cause)
          + "; raise the stack size, for example with -Xss64m, or check a shorter history";
    }
    return "nothing was checked: the checker failed"
        + where(cause)
        + ": "
        + cause
        + "; fix the checker, or use another one";
  }

  /** Returns the VirtualMachineError in the chain of causes, or else the throwable itself. */
  private static Throwable exhaustion(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MOST_WRAPPERS)
        .filter(VirtualMachineError.class::isInstance)
        .findFirst()
        .orElse(thrown);
  }

  private static String where(Throwable cause) {
    return Frames.outsideJdk(cause.getStackTrace())
        .findFirst()
        .map(frame -> " in " + frame.getClassName() + "." + frame.getMethodName())
        .orElse("");
  }
}
