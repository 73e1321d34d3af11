package dev.ordeal.harness.internal.containers.swarm;

import com.github.dockerjava.transport.SSLConfig;
import dev.ordeal.harness.cluster.SetupFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The TLS configuration in a folder with {@code ca.pem}, {@code cert.pem} and {@code key.pem}, as
 * the Docker CLI reads it. The key is unencrypted, in PKCS#8, PKCS#1 (RSA) or SEC 1 (EC) format.
 */
record CertificateFolder(Path folder) implements SSLConfig {
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final int LONG_LENGTH = 0x80;

  @Override
  public SSLContext getSSLContext() {
    try {
      var chain = certificates("cert.pem");
      var password = new char[0];
      var own = emptyStore();
      own.setKeyEntry("client", key(chain[0].getPublicKey()), password, chain);
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(own, password);

      var authorities = emptyStore();
      for (Certificate authority : certificates("ca.pem")) {
        authorities.setCertificateEntry("ca" + authorities.size(), authority);
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(authorities);

      var context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException | IllegalArgumentException failure) {
      throw new SetupFailure(
          "cannot read the TLS certificates in "
              + folder
              + " ("
              + failure
              + "): the folder must contain ca.pem, cert.pem and an unencrypted key.pem",
          failure);
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  private Certificate[] certificates(String file) throws CertificateException, IOException {
    try (var in = Files.newInputStream(folder.resolve(file))) {
      var found = CertificateFactory.getInstance("X.509").generateCertificates(in);
      if (found.isEmpty()) {
        throw new CertificateException(file + " contains no certificate");
      }
      return found.toArray(Certificate[]::new);
    }
  }

  private PrivateKey key(PublicKey publicKey) throws GeneralSecurityException, IOException {
    var pem = KEY.matcher(Files.readString(folder.resolve("key.pem"), StandardCharsets.ISO_8859_1));
    if (!pem.find()) {
      throw new InvalidKeySpecException("key.pem contains no unencrypted private key");
    }
    var der = Base64.getMimeDecoder().decode(pem.group(2));
    var spec = new PKCS8EncodedKeySpec(pem.group(1) == null ? der : pkcs8(der, publicKey));
    return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(spec);
  }

  /** Wraps a bare key in PKCS#8, which adds version 0 and the algorithm of the public key. */
  private static byte[] pkcs8(byte[] bare, PublicKey publicKey) {
    var info = publicKey.getEncoded();
    int algorithm = 2 + (info[1] < 0 ? info[1] & ~LONG_LENGTH & 0xff : 0);
    var content = new ByteArrayOutputStream();
    content.writeBytes(new byte[] {2, 1, 0});
    content.writeBytes(Arrays.copyOfRange(info, algorithm, algorithm + 2 + info[algorithm + 1]));
    content.writeBytes(der(OCTET_STRING, bare));
    return der(SEQUENCE, content.toByteArray());
  }

  /** Encodes a DER value of less than 64 KiB. */
  private static byte[] der(int tag, byte[] content) {
    var out = new ByteArrayOutputStream();
    out.write(tag);
    if (content.length > 0xff) {
      out.write(LONG_LENGTH | 2);
      out.write(content.length >> Byte.SIZE);
    } else if (content.length >= LONG_LENGTH) {
      out.write(LONG_LENGTH | 1);
    }
    out.write(content.length);
    out.writeBytes(content);
    return out.toByteArray();
  }
}
