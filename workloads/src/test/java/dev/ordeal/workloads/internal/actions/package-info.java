/** Tests of the generators of {@code Actions}. */
package dev.ordeal.workloads.internal.actions;
