/**
 * The conformance suite: every ready-made workload runs against reference services that know their
 * own ground truth, through the public client helpers, in virtual time.
 *
 * <p>An {@code Entry} names a workload, builds its reference service in a {@code Testbed}, and
 * lists the service's bugs with the anomalies that they must produce. Each seed enables a random
 * subset of the {@code Quirk}s, which are awkward but correct behaviours. A service asks {@code
 * testbed.has(quirkOrBug)}, serves requests within {@code testbed.call}, and calls {@code
 * testbed.violated()} when it has broken its guarantee in a way that a client could observe.
 *
 * <p>The quirks include late effects, slow recovery, rejections, lost responses and client retries.
 * The services are called through {@code Clients}, {@code Http}, {@code Outcomes} and {@code
 * Database}. A quarter of the runs use the default, extensible recovery time.
 *
 * <p>Two exceptions apply to an exclusive lock without a stated lease:
 *
 * <ul>
 *   <li>A lost response or a delayed acquire can orphan a lock that never expires: it stays held,
 *       and no client can release it. Services with such a lock run without those quirks.
 *   <li>If a buggy lock gets stuck after an indeterminate operation, an inconclusive verdict is
 *       also accepted, because the checker cannot distinguish that lock from an orphaned one.
 * </ul>
 *
 * <p>{@code Conformance} holds the rules. {@code ConformanceTest} applies them to one seed. {@code
 * CoverageTest} fails for a workload that has no entry in {@code Entries}. {@code ConformanceTrial}
 * applies them to many seeds; {@code -Dordeal.workloads=REGEX} selects entries and {@code
 * -Dordeal.conformance.seeds=N} the number of seeds.
 */
package dev.ordeal.workloads.conformance;
