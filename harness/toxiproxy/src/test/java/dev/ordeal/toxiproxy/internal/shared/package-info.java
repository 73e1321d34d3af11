@NullMarked
package dev.ordeal.toxiproxy.internal.shared;

import org.jspecify.annotations.NullMarked;
