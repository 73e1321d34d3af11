package dev.ordeal.toxiproxy.proxy.internal.requests;

/**
 * The start of a request, or of its response.
 *
 * @param offset its position in a read, or 0 if it began in an earlier one
 */
public record Boundary(int offset, Call call) {}
