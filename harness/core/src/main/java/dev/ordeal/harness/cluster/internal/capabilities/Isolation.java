package dev.ordeal.harness.cluster.internal.capabilities;

import java.util.Optional;

/**
 * Whether further copies of an open stack can run beside it.
 *
 * @param obstacle why they cannot, as a clause such as {@code db is a running service}
 */
public record Isolation(Optional<String> obstacle) {}
