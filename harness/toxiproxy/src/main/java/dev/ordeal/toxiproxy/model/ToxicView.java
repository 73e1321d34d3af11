package dev.ordeal.toxiproxy.model;

import java.util.Map;

/** A snapshot of a toxic, as the API returns it. Every attribute of its type is present. */
public record ToxicView(
    Map<String, Number> attributes, String name, String type, String stream, float toxicity) {}
