package dev.ordeal.toxiproxy.model;

import java.time.Instant;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The times at which a proxy was last used. The connections of Ordeal's own probes, which are
 * recognised by their source ports, do not count.
 *
 * @param upstream when a client last connected or sent a byte
 * @param downstream when the upstream last sent a byte
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public record LastUse(String proxy, Optional<Instant> upstream, Optional<Instant> downstream) {}
