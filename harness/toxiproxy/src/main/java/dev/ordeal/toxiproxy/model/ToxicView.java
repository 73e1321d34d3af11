package dev.ordeal.toxiproxy.model;

import java.util.Map;

/**
 * A snapshot of a toxic, as the API returns it. It has a value for every attribute that the toxic's
 * type defines.
 */
public record ToxicView(
    Map<String, Number> attributes, String name, String type, String stream, float toxicity) {}
