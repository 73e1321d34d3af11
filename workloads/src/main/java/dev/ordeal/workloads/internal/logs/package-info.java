/** The generators of the workload for logs with offsets. Not public API. */
@NullMarked
package dev.ordeal.workloads.internal.logs;

import org.jspecify.annotations.NullMarked;
