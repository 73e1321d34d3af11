package dev.ordeal.workloads.internal;

import dev.ordeal.harness.cluster.Node;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text, such as a URL, whose placeholders stand for the {@linkplain Node#direct direct addresses}
 * of services: {@code ${db.address}}, {@code ${db.host}}, {@code ${db.port}} or, for a named port,
 * {@code ${db.admin.port}}.
 */
public record DirectAddresses(String template) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");
  private static final Pattern ADDRESS =
      Pattern.compile("([^.]+)(?:\\.([^.]+))?\\.(address|host|port)");

  /**
   * Validates the placeholders.
   *
   * @throws IllegalArgumentException if one is malformed
   */
  public DirectAddresses {
    PLACEHOLDER.matcher(template).results().forEach(found -> parsed(found.group(1)));
  }

  /** Returns the text with the current addresses. */
  public String filled(Node node) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(found -> Matcher.quoteReplacement(value(parsed(found.group(1)), node)));
  }

  private static Matcher parsed(String placeholder) {
    Matcher parts = ADDRESS.matcher(placeholder);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "unknown placeholder ${%s}: name a service, as in ${db.address}, ${db.host} or ${db.port}"
              .formatted(placeholder));
    }
    return parts;
  }

  private static String value(Matcher parts, Node node) {
    var at =
        parts.group(2) == null
            ? node.direct(parts.group(1))
            : node.direct(parts.group(1), parts.group(2));
    return switch (parts.group(3)) {
      case "host" -> at.host();
      case "port" -> String.valueOf(at.port());
      default -> at.toString();
    };
  }
}
