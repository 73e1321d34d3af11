package dev.ordeal.agent;

import java.util.List;
import java.util.StringJoiner;

/**
 * The parts of a point's name, such as {@code after Connection.commit at Orders.java:57} or {@code
 * before shop.Orders.confirm}.
 *
 * @param call the words of a {@link Call}, or a method with its class and package
 * @param site a file with or without a line, or empty for any place; the site of an event loop also
 *     names the service that it calls, as in {@code Loop.java:9 with payments}
 * @param caller a further line that must be on the stack, or empty
 */
public record PointName(boolean isAfter, String call, String site, String caller) {
  private static final String BEFORE = "before ";
  private static final String AFTER = "after ";
  private static final String AT = " at ";
  private static final String VIA = " via ";
  static final String WITH = " with ";

  /** The hooks use the JDK, so a hook in one of its methods could call itself without end. */
  private static final List<String> JDK = List.of("java.", "jdk.", "sun.");

  /** Creates a name without a caller. */
  public PointName(boolean isAfter, String call, String site) {
    this(isAfter, call, site, "");
  }

  /**
   * Parses the name of a point.
   *
   * @throws IllegalArgumentException if the text names no point
   */
  public static PointName parse(String text) {
    boolean isAfter = text.startsWith(AFTER);
    String rest =
        text.substring(
            isAfter ? AFTER.length() : text.startsWith(BEFORE) ? BEFORE.length() : text.length());
    int via = rest.indexOf(VIA);
    String caller = via < 0 ? "" : rest.substring(via + VIA.length());
    rest = via < 0 ? rest : rest.substring(0, via);
    int at = rest.indexOf(AT);
    var name =
        at < 0
            ? new PointName(isAfter, rest, "", caller)
            : new PointName(
                isAfter, rest.substring(0, at), rest.substring(at + AT.length()), caller);
    if (name.isOfMethod() && !isMethod(name.call)) {
      var calls = new StringJoiner(", ");
      for (Call call : Call.values()) {
        calls.add(call.words());
      }
      throw new IllegalArgumentException(
          ("a point of a JVM is 'before' or 'after', then one of %s or a method outside the JDK"
               + " such as shop.Orders.confirm, and optionally 'at Orders.java:57', but was '%s'")
              .formatted(calls, text));
    }
    return name;
  }

  /** Returns whether the text has the form of a method with its class, outside the JDK. */
  public static boolean isMethod(String text) {
    if (Application.startsWithAny(text, JDK)) {
      return false;
    }
    String[] parts = text.split("\\.", -1);
    for (String part : parts) {
      for (int at = 0; at < part.length(); at++) {
        if (!Character.isJavaIdentifierPart(part.charAt(at))) {
          return false;
        }
      }
      if (part.isEmpty()) {
        return false;
      }
    }
    return parts.length > 1;
  }

  /** Returns whether the call is a method that the user has named. */
  public boolean isOfMethod() {
    for (Call known : Call.values()) {
      if (known.words().equals(call)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the site serves all requests to a service, whichever line began them. */
  public boolean isShared() {
    return site.contains(WITH);
  }

  /** Returns whether a frame at this file and line is at the site. */
  boolean isAt(String fileAndLine) {
    return isIn(site, fileAndLine);
  }

  /** Returns whether a frame is in a place, which is a file with or without a line. */
  static boolean isIn(String place, String fileAndLine) {
    return fileAndLine.startsWith(place)
        && (fileAndLine.length() == place.length() || fileAndLine.charAt(place.length()) == ':');
  }

  /** Returns a copy for the calls that come through this line. */
  public PointName via(String line) {
    return new PointName(isAfter, call, site, line);
  }

  /** Returns the name as text. */
  public String text() {
    return (isAfter ? AFTER : BEFORE)
        + call
        + (site.isEmpty() ? "" : AT + site)
        + (caller.isEmpty() ? "" : VIA + caller);
  }
}
