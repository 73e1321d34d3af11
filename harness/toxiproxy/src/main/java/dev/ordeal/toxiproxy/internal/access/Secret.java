package dev.ordeal.toxiproxy.internal.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A random secret, which does not depend on a trial's seed. A server is given only its {@link
 * #digest}, so the secret appears in no command line, container configuration or log.
 */
public final class Secret {
  /** The number of characters in the {@link #text} of every secret. */
  public static final int LENGTH = 64;

  private final String text;

  private Secret(String text) {
    this.text = text;
  }

  /** Returns a new secret. */
  public static Secret random() {
    var bytes = new byte[LENGTH / 2];
    new SecureRandom().nextBytes(bytes);
    return new Secret(HexFormat.of().formatHex(bytes));
  }

  /** Returns the hexadecimal digits that a client presents. */
  public String text() {
    return text;
  }

  /** Returns the SHA-256 digest of this secret in hexadecimal. The digest may be published. */
  public String digest() {
    return digestOf(text);
  }

  /**
   * Returns whether a text is the secret with this digest. Only digests are compared, so the time
   * that the comparison takes reveals nothing secret.
   */
  public static boolean matches(String presented, String digest) {
    return digestOf(presented).equals(digest);
  }

  private static String digestOf(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
