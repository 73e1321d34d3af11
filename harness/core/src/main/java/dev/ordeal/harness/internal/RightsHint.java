package dev.ordeal.harness.internal;

import java.util.regex.Pattern;

/** Tells users of a built-in server how to get the rights that its error asks for. */
public final class RightsHint {
  private static final Pattern REFUSAL =
      Pattern.compile(
          "(?i)must be (a )?(superuser|member of role|owner of (extension|type))"
              + "|permission denied to (create|set|grant|alter)"
              + "|Access denied; you need|command not allowed");

  private RightsHint() {}

  /** Returns a further line for a message that contains such an error, or else an empty string. */
  public static String after(String message) {
    return REFUSAL.matcher(message).find()
        ? "\nhint: if this server is Service.postgres, mysql or redis, add .withAdminAccess() to it"
        : "";
  }
}
