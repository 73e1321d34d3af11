/** The services that explorations provide to the harness. */
@NullMarked
package dev.ordeal.nemesis.explore.internal;

import org.jspecify.annotations.NullMarked;
