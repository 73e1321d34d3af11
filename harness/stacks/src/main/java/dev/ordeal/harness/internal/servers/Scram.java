package dev.ordeal.harness.internal.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The client of SCRAM-SHA-256 (RFC 7677) for one exchange. The password must be random, because its
 * key is derived in one iteration.
 */
final class Scram {
  private static final String SALT = "ordeal";

  private final byte[] saltedPassword;
  private final String first = "n=,r=" + UUID.randomUUID();

  Scram(String password) {
    saltedPassword = hmac(password.getBytes(UTF_8), SALT + "\0\0\0\1");
  }

  /** Returns what PostgreSQL stores in place of the password. */
  String verifier() {
    return "SCRAM-SHA-256$1:%s$%s:%s"
        .formatted(
            base64(SALT.getBytes(UTF_8)),
            base64(sha256(clientKey())),
            base64(hmac(saltedPassword, "Server Key")));
  }

  String firstMessage() {
    return "n,," + first;
  }

  /** Returns the response to the server's first message, which begins with the nonce. */
  String finalMessage(String challenge) {
    String head = "c=biws," + challenge.split(",", 2)[0];
    byte[] key = clientKey();
    byte[] proof = hmac(sha256(key), String.join(",", first, challenge, head));
    for (int i = 0; i < proof.length; i++) {
      proof[i] ^= key[i];
    }
    return head + ",p=" + base64(proof);
  }

  private byte[] clientKey() {
    return hmac(saltedPassword, "Client Key");
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      var mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException impossible) {
      throw new AssertionError(impossible);
    }
  }

  static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (GeneralSecurityException impossible) {
      throw new AssertionError(impossible);
    }
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
