package dev.ordeal.checkers.internal.events;

import java.util.List;

/**
 * An anomaly that a check had shown before the harness freed the system. The history records it,
 * because a checker sees only the last final phase.
 *
 * @param witness positions in the history
 * @param breaks the position at which the guarantee is violated
 */
public record Stall(String name, String because, List<Integer> witness, int breaks) {}
