/** The requests, snapshots and errors of the Toxiproxy API. */
@NullMarked
package dev.ordeal.toxiproxy.model;

import org.jspecify.annotations.NullMarked;
