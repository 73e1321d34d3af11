/** Tests of the proxy mesh and its probes, using the embedded proxy server and plain sockets. */
package dev.ordeal.harness.internal.links;
