/** The secret with which a trial opens its gateways and the APIs of its proxy servers. */
@NullMarked
package dev.ordeal.toxiproxy.internal.access;

import org.jspecify.annotations.NullMarked;
