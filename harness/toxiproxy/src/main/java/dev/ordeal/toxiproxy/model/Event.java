package dev.ordeal.toxiproxy.model;

import java.time.Instant;

/**
 * An entry in the server's event log.
 *
 * @param seq the sequence number, starting at 1
 * @param at the time, in microsecond precision; never earlier than that of the previous event
 * @param what the kind of event, such as {@code toxic_added}
 * @param proxy the name of the proxy
 * @param detail a human-readable description; may be empty
 */
public record Event(long seq, Instant at, String what, String proxy, String detail) {}
