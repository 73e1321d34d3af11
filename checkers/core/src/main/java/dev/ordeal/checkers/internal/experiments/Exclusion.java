package dev.ordeal.checkers.internal.experiments;

import dev.ordeal.checkers.internal.names.NamePattern;

/** Experiments that the user leaves out. */
public record Exclusion(NamePattern experiments, String reason) {}
