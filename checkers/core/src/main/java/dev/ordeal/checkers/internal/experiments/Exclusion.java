package dev.ordeal.checkers.internal.experiments;

/** Experiments that the user leaves out. */
public record Exclusion(NamePattern experiments, String reason) {}
