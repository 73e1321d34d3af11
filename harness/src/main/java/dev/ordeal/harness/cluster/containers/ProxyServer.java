package dev.ordeal.harness.cluster.containers;

import java.util.Objects;

/**
 * Selects the Toxiproxy server that runs the proxies of a {@link ContainerBackend}.
 *
 * @param choice whether to use the original Toxiproxy or Ordeal's implementation
 * @param image the image of the original Toxiproxy
 */
public record ProxyServer(Choice choice, String image) {
  private static final String ORIGINAL = "ghcr.io/shopify/toxiproxy:2.12.0";

  /** The Toxiproxy implementations to choose from. */
  public enum Choice {
    /** The original Toxiproxy if its image is present or can be pulled, and otherwise Ordeal's. */
    ORIGINAL_IF_AVAILABLE,
    /** The original Toxiproxy. The cluster fails to open if its image is unavailable. */
    ORIGINAL,
    /** Ordeal's implementation. It uses the trial's seed, and its image is built locally. */
    EMBEDDED
  }

  /**
   * Creates a selection.
   *
   * @throws NullPointerException if an argument is null
   */
  public ProxyServer {
    Objects.requireNonNull(choice);
    Objects.requireNonNull(image);
  }

  /**
   * Returns a selection of the original Toxiproxy if its image is present or can be pulled, and of
   * Ordeal's implementation otherwise.
   */
  public static ProxyServer originalIfAvailable() {
    return new ProxyServer(Choice.ORIGINAL_IF_AVAILABLE, ORIGINAL);
  }

  /** Returns a selection of the original Toxiproxy, {@code ghcr.io/shopify/toxiproxy:2.12.0}. */
  public static ProxyServer original() {
    return new ProxyServer(Choice.ORIGINAL, ORIGINAL);
  }

  /** Returns a selection of the original Toxiproxy from the given image, such as a mirror's. */
  public static ProxyServer original(String image) {
    return new ProxyServer(Choice.ORIGINAL, image);
  }

  /** Returns a selection of Ordeal's Toxiproxy implementation, which is the default. */
  public static ProxyServer embedded() {
    return new ProxyServer(Choice.EMBEDDED, ORIGINAL);
  }
}
