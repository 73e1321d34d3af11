/** The proxies: listeners, upstream connection attempts, connections and their two links. */
@NullMarked
package dev.ordeal.toxiproxy.proxy;

import org.jspecify.annotations.NullMarked;
