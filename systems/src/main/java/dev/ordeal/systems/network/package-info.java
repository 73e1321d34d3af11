/**
 * Multi-hop networks whose nodes forward packets for each other, with static routes (buggy) or
 * link-state routing (correct).
 *
 * <p>{@code route-fixed} ({@code FixedRoutes}) loses all traffic that is routed through a cut link
 * or a crashed node. {@code route-link-state} ({@code LinkStateRouting}) avoids a link or node once
 * it has been silent for {@code silence-ms}. A node resends an unanswered request every {@code
 * retry-ms}, so requests in flight also succeed once there is a new route.
 *
 * <p>The request {@code reach {to}} returns {@code reach_ok {way}}: the path taken from the node
 * that received the request. No node ever has the leader role.
 *
 * <p>The phase {@code reroute} is the time from the last message on a lost link until a node routes
 * around it. Its maximum is the time until all routes have converged, not counting the few
 * milliseconds that the advertisements spend in transit.
 */
@NullMarked
package dev.ordeal.systems.network;

import org.jspecify.annotations.NullMarked;
