package dev.ordeal.results.report.internal.page;

import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.run.internal.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An HTML page with its style, script and data in one file.
 *
 * <p>Untrusted text (values, node names, log lines) is only ever data: it is stored in a JSON block
 * that it cannot terminate, the script inserts it only as text, and a Content Security Policy
 * forbids any other script.
 */
public record HtmlPage(String style, String body, String script, String policy) {

  private HtmlPage(String style, String body, String script) {
    this(style, body, script, policy(style, script));
  }

  /** Creates a page from resource files. The scripts share one private scope. */
  public static HtmlPage of(String body, List<String> scripts) {
    return new HtmlPage(
        resource("page.css"),
        resource(body),
        scripts.stream()
            .map(HtmlPage::resource)
            .collect(Collectors.joining("\n", "(() => {\n'use strict';\n", "\n})();\n")));
  }

  /** Returns a copy of this page that also includes a third-party style and script. */
  public HtmlPage with(String otherStyle, String otherScript) {
    return new HtmlPage(otherStyle + style, body, otherScript + "\n" + script);
  }

  /**
   * Renders the complete file.
   *
   * @param title the title of the page
   * @param text the fallback for browsers without JavaScript
   * @param data the data that the script displays
   */
  public String render(String title, String text, @Nullable Object data) {
    return """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta http-equiv="Content-Security-Policy" content="%s">
    <title>%s</title>
    <style>%s</style>
    </head>
    <body>
    %s
    <noscript><pre>%s</pre></noscript>
    <script type="application/json" id="run">%s</script>
    <script>%s</script>
    </body>
    </html>
    """
        .formatted(
            policy,
            html(ValueText.escape(title, Screen.COLUMNS)),
            style,
            body,
            html(text),
            Json.printForHtml(data),
            script);
  }

  /** Returns a Content Security Policy that allows only this script and this style. */
  private static String policy(String style, String script) {
    return """
    default-src 'none'; script-src 'sha256-%s'; style-src 'sha256-%s'; \
    frame-src 'self' file:; base-uri 'none'; form-action 'none'\
    """
        .formatted(hash(script), hash(style));
  }

  private static String html(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }

  /** A browser converts line endings to LF before it hashes a script or style. */
  private static String hash(String text) {
    String parsed = text.replace("\r\n", "\n").replace('\r', '\n');
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(parsed.getBytes(StandardCharsets.UTF_8));
      return Base64.getEncoder().encodeToString(digest);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(
          "SHA-256 is unavailable, although every JVM must provide it", impossible);
    }
  }

  public static String resource(String name) {
    // On the module path, only the class loader finds the resources of another jar.
    try (InputStream in =
        name.startsWith("/")
            ? HtmlPage.class.getClassLoader().getResourceAsStream(name.substring(1))
            : HtmlPage.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("missing resource of the HTML report: " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
