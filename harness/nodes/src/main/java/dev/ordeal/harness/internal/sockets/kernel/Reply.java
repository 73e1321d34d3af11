package dev.ordeal.harness.internal.sockets.kernel;

/**
 * What the kernel has sent.
 *
 * @param isComplete false if some of it was lost
 */
@SuppressWarnings("ArrayRecordComponent") // Replies are parsed once, and never compared.
public record Reply(byte[] bytes, boolean isComplete) {}
