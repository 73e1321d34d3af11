/**
 * Runs nodes as processes on other machines, through the user's own {@code ssh} command. The
 * resource {@code host.sh} has the functions that run there.
 */
@NullMarked
package dev.ordeal.harness.internal.hosts;

import org.jspecify.annotations.NullMarked;
