/** Certificates and keys, which the harness needs too. */
@NullMarked
package dev.ordeal.toxiproxy.tls.internal.shared;

import org.jspecify.annotations.NullMarked;
