package dev.ordeal.harness.internal.sockets.kernel;

/**
 * What the kernel has sent.
 *
 * @param isComplete false if some of it was lost
 */
public record Reply(byte[] bytes, boolean isComplete) {}
