package dev.ordeal.toxiproxy.model;

import java.util.Optional;

/** The toxic settings in a request. The attributes are decoded later, when the type is known. */
public record ToxicSpec(
    Optional<String> name,
    Optional<String> type,
    Optional<String> stream,
    Optional<Float> toxicity,
    Fields attributes) {}
