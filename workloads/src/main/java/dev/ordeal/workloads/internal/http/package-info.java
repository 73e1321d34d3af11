/** Reads lists and single items through an HTTP API, for observers. Not public API. */
@NullMarked
package dev.ordeal.workloads.internal.http;

import org.jspecify.annotations.NullMarked;
