/**
 * An embedded server that implements the HTTP API of Toxiproxy. It needs only the JDK and Gson.
 *
 * <p>It supports all of Toxiproxy's toxics, in both directions and in chains, with the same paths,
 * status codes and error texts. Toxics can be changed on live connections without losing or
 * reordering bytes. Ordeal's extensions are under {@code /ordeal/} and are listed in {@code
 * docs/reference/toxiproxy.md}.
 *
 * <p>The intentional differences from Toxiproxy are:
 *
 * <ul>
 *   <li>{@code reset_peer} also resets connections that were opened before it was added.
 *   <li>Whether a toxic applies to a connection is decided once, with the probability {@code
 *       toxicity}. A toxic that does not apply has no effect at all on that connection.
 *   <li>An API call never waits for data or for a connection attempt.
 *   <li>A rejected update changes nothing.
 *   <li>All spellings of the wildcard address are equivalent.
 *   <li>Settings that crash Toxiproxy are rejected with status 400: a negative {@code rate}, a
 *       {@code slicer} whose {@code average_size} is below 1 or below its {@code size_variation},
 *       and a {@code jitter} of 2^62 or more.
 * </ul>
 */
@NullMarked
package dev.ordeal.toxiproxy;

import org.jspecify.annotations.NullMarked;
