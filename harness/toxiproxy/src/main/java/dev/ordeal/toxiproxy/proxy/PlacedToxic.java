package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.toxic.Toxic;

/** A toxic with its creation number within its proxy, from which its random seed is derived. */
record PlacedToxic(Toxic toxic, long ordinal) {}
