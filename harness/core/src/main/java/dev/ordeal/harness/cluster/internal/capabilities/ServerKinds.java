package dev.ordeal.harness.cluster.internal.capabilities;

import java.util.Map;

/**
 * The well-known servers that the services of a stack run.
 *
 * @param byService the kind of each such server, such as {@code mongodb}, by its service's name
 */
public record ServerKinds(Map<String, String> byService) {}
