/** The C library of Linux. */
@NullMarked
package dev.ordeal.toxiproxy.internal.libc;

import org.jspecify.annotations.NullMarked;
