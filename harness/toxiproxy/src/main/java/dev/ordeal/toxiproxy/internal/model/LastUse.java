package dev.ordeal.toxiproxy.internal.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The times at which a proxy was last used. The connections of Ordeal's own probes, which are
 * recognised by their source ports, do not count.
 *
 * @param upstream when a client last connected or sent a byte
 * @param downstream when the upstream last sent a byte
 * @param unanswered for each open silenced connection with a request, since when it has waited
 * @param requests how often a client has connected or sent data
 * @param undetectable the open silenced connections that have lost data, but still acknowledge
 *     packets
 */
public record LastUse(
    String proxy,
    Optional<Instant> upstream,
    Optional<Instant> downstream,
    List<Instant> unanswered,
    long requests,
    long undetectable) {}
