package dev.ordeal.toxiproxy.model;

import java.util.Optional;

/**
 * The settings of a toxic, as given in a request to the Toxiproxy API. The attributes stay
 * undecoded JSON until the toxic's type is known.
 */
public record ToxicSpec(
    Optional<String> name,
    Optional<String> type,
    Optional<String> stream,
    Optional<Float> toxicity,
    Fields attributes) {}
