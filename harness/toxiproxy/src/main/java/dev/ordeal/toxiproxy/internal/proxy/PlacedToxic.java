package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.toxic.Toxic;

/**
 * A toxic together with its ordinal, which numbers the toxics of a proxy in order of creation. The
 * seed for the toxic's random choices is derived from the ordinal.
 */
record PlacedToxic(Toxic toxic, long ordinal) {}
