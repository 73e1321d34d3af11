package dev.ordeal.harness.internal.containers.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.harness.internal.Waiting;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** An image registry on loopback with one image, whose only layer it sends slowly. */
final class SlowRegistry implements AutoCloseable {
  static final int PIECES = 50;

  private static final int LAYER_BYTES = 2_000_000;
  private static final int TLS_HANDSHAKE = 0x16;
  private static final String MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";

  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Duration pause;
  private final int piecesBeforeStall;
  private final byte[] layer;
  private final byte[] config;
  private final byte[] manifest;

  /**
   * Starts a registry. The layer is new each time, so that the engine cannot have it cached.
   *
   * @param duration how long sending the whole layer takes
   * @param piecesBeforeStall how many of the layer's {@link #PIECES} are sent
   */
  SlowRegistry(Duration duration, int piecesBeforeStall) throws IOException {
    this.pause = duration.dividedBy(PIECES);
    this.piecesBeforeStall = piecesBeforeStall;
    long seed = System.nanoTime();
    System.out.println("layer seed " + seed);
    var tar = tar(seed);
    layer = gzip(tar);
    // An image without "config" matches every label, so any JVM's cleanup could prune it.
    config =
        """
        {"os":"linux","architecture":"amd64","config":{},\
        "rootfs":{"type":"layers","diff_ids":["%s"]}}\
        """
            .formatted(digest(tar))
            .getBytes(ISO_8859_1);
    manifest =
        """
        {"schemaVersion":2,"mediaType":"%s","config":%s,"layers":[%s]}\
        """
            .formatted(
                MANIFEST,
                descriptor("container.image.v1+json", config),
                descriptor("image.rootfs.diff.tar.gzip", layer))
            .getBytes(ISO_8859_1);
    inBackground(this::accept);
  }

  String image() {
    return "127.0.0.1:" + server.getLocalPort() + "/ordeal/slow:1";
  }

  private static byte[] tar(long seed) throws IOException {
    var content = new byte[LAYER_BYTES];
    new Random(seed).nextBytes(content);
    var bytes = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(bytes)) {
      var entry = new TarArchiveEntry("content");
      entry.setSize(content.length);
      tar.putArchiveEntry(entry);
      tar.write(content);
      tar.closeArchiveEntry();
    }
    return bytes.toByteArray();
  }

  private static byte[] gzip(byte[] plain) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(plain);
    }
    return bytes.toByteArray();
  }

  private static String descriptor(String type, byte[] blob) {
    return "{\"mediaType\":\"application/vnd.docker.%s\",\"size\":%d,\"digest\":\"%s\"}"
        .formatted(type, blob.length, digest(blob));
  }

  private static String digest(byte[] blob) {
    try {
      return "sha256:"
          + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(blob));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private void accept() throws IOException {
    while (true) {
      var client = server.accept();
      inBackground(() -> serve(client));
    }
  }

  /** The engine tries TLS first, and falls back to plain HTTP for a registry on loopback. */
  private void serve(Socket client) throws IOException {
    try (client) {
      var in = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
      in.mark(1);
      if (in.read() == TLS_HANDSHAKE) {
        return;
      }
      in.reset();
      var request = String.join("\n", in.lines().takeWhile(line -> !line.isEmpty()).toList());
      respond(request, client.getOutputStream());
    }
  }

  private void respond(String request, OutputStream out) throws IOException {
    boolean isLayer = request.contains(digest(layer));
    var body = isLayer ? layer : request.contains("/manifests/") ? manifest : config;
    out.write(
        ("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Type: %s\r\nContent-Length: %d\r\n"
                + "Docker-Content-Digest: %s\r\n\r\n")
            .formatted(MANIFEST, body.length, digest(body))
            .getBytes(ISO_8859_1));
    if (request.startsWith("HEAD")) {
      return;
    }
    if (isLayer) {
      trickle(out);
    } else {
      out.write(body);
    }
  }

  private void trickle(OutputStream out) throws IOException {
    int sent = 0;
    for (int piece = 1; sent < layer.length && !server.isClosed(); piece++) {
      int end = (int) ((long) layer.length * Math.min(piece, piecesBeforeStall) / PIECES);
      out.write(layer, sent, end - sent);
      sent = end;
      Waiting.pause(pause);
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void inBackground(Work work) {
    var thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException closed) {
                // The registry was closed, or the engine has given up the request.
              }
            },
            "slow-registry");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
