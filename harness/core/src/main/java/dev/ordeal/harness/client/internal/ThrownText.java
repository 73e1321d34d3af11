package dev.ordeal.harness.client.internal;

import dev.ordeal.checkers.internal.custom.Frames;
import dev.ordeal.harness.client.RpcException;
import dev.ordeal.history.FailureCause;
import dev.ordeal.results.internal.secrets.Secrets;
import java.net.URL;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Formats an exception as the error text of an operation in the history. */
public final class ThrownText {

  private static final String CALLED_BY_HANDLERS = "dev\\.ordeal\\.(history|harness\\.client)\\..*";

  private ThrownText() {}

  /**
   * Returns the exception's class name and message. For an {@link RpcException}, returns only the
   * message.
   */
  public static String of(Throwable thrown) {
    String kind = thrown.getClass().getSimpleName();
    String message = thrown.getMessage();
    if (message == null || message.isBlank()) {
      return kind;
    }
    return Secrets.redact(thrown instanceof RpcException ? message : kind + ": " + message);
  }

  /** Returns that text, which for a programming error ends with the place of the mistake. */
  public static String of(Throwable thrown, FailureCause cause) {
    if (cause != FailureCause.CLIENT_DEFECT || thrown instanceof RpcException) {
      return of(thrown);
    }
    var frames =
        Frames.outsideJdk(thrown.getStackTrace())
            .filter(frame -> !frame.getClassName().matches(CALLED_BY_HANDLERS))
            .toList();
    return frames.stream()
        .filter(ThrownText::isOfProject)
        .findFirst()
        .or(() -> frames.stream().findFirst())
        .map(frame -> of(thrown) + " at " + Frames.text(frame))
        .orElse(of(thrown));
  }

  /** Build tools load a project's own classes from a directory, and its libraries from jars. */
  private static boolean isOfProject(StackTraceElement frame) {
    var loader = Thread.currentThread().getContextClassLoader();
    URL file =
        loader == null
            ? null
            : loader.getResource(frame.getClassName().replace('.', '/') + ".class");
    return file != null && file.getProtocol().equals("file");
  }

  /** Returns the exception without the wrappers that futures add. */
  public static Throwable unwrapped(Throwable thrown) {
    boolean wrapper = thrown instanceof CompletionException || thrown instanceof ExecutionException;
    Throwable cause = thrown.getCause();
    return wrapper && cause != null ? unwrapped(cause) : thrown;
  }
}
