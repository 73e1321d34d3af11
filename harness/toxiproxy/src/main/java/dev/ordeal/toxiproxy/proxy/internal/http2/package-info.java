/** Reads and edits the frames of HTTP/2 connections (RFC 9113). */
@NullMarked
package dev.ordeal.toxiproxy.proxy.internal.http2;

import org.jspecify.annotations.NullMarked;
