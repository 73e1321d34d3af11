/** Decrypts and encrypts proxied connections with the JDK's TLS implementation. */
@NullMarked
package dev.ordeal.toxiproxy.proxy.internal.tls;

import org.jspecify.annotations.NullMarked;
