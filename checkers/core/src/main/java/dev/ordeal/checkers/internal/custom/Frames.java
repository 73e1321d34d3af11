package dev.ordeal.checkers.internal.custom;

import java.util.Arrays;
import java.util.stream.Stream;

/** Finds the place in a stack trace at which a user should look. */
public final class Frames {
  private Frames() {}

  /** Returns the frames that do not belong to the JDK, the innermost first. */
  public static Stream<StackTraceElement> outsideJdk(StackTraceElement[] stack) {
    return Arrays.stream(stack)
        .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"));
  }

  /** Returns a sentence that says where and how a piece of code has failed. */
  public static String failure(String subject, Throwable thrown) {
    String place =
        outsideJdk(thrown.getStackTrace())
            .findFirst()
            .map(frame -> " at " + text(frame))
            .orElse("");
    return subject + " failed" + place + ": " + thrown;
  }

  /** Returns a frame as a stack trace prints it, without its module. */
  public static String text(StackTraceElement frame) {
    return "%s.%s(%s:%d)"
        .formatted(
            frame.getClassName(),
            frame.getMethodName(),
            frame.getFileName(),
            frame.getLineNumber());
  }
}
