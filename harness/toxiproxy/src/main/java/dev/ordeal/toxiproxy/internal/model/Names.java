package dev.ordeal.toxiproxy.internal.model;

import dev.ordeal.toxiproxy.model.Refusal;

/** Validates the names of proxies and toxics, which must be usable as a URL path segment. */
public final class Names {
  private Names() {}

  /**
   * Returns the name if it is valid.
   *
   * @throws Refusal with status 400 if the name contains a slash, or is {@code .} or {@code ..}
   */
  public static String addressable(String name) {
    if (name.indexOf('/') >= 0 || name.equals(".") || name.equals("..")) {
      throw Refusal.badRequest(
          "name '"
              + name
              + "' cannot be addressed in a URL: choose one without '/', not '.' or '..'");
    }
    return name;
  }
}
