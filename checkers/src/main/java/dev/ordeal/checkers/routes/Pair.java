package dev.ordeal.checkers.routes;

/** A source node and a destination node. */
record Pair(String from, String to) {}
