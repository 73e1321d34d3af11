/** The generators and the client of the workload for business actions. Not public API. */
@NullMarked
package dev.ordeal.workloads.internal.actions;

import org.jspecify.annotations.NullMarked;
