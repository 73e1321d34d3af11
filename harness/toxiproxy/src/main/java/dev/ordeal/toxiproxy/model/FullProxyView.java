package dev.ordeal.toxiproxy.model;

/**
 * A snapshot of a proxy, including Ordeal's extensions of Toxiproxy.
 *
 * @param connect the fault that affects new connection attempts
 * @param keepEnds whether half-closes and resets are forwarded unchanged
 * @param connections the number of open connections
 */
public record FullProxyView(
    ProxyView proxy, ConnectFault connect, boolean keepEnds, int connections) {}
