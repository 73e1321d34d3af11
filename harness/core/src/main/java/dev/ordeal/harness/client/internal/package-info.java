/** The cause and the text of an exception of a client. */
@NullMarked
package dev.ordeal.harness.client.internal;

import org.jspecify.annotations.NullMarked;
