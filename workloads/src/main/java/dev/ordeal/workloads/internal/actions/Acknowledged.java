package dev.ordeal.workloads.internal.actions;

import java.util.Optional;

/**
 * An action that was acknowledged.
 *
 * @param id the id that Ordeal chose for its entity
 * @param generated the id that the server gave that entity, if it is known
 */
public record Acknowledged(String kind, long id, Optional<Object> generated) {}
