/** The naive counter service: {@code POST /add} adds one for every request, including retries. */
@NullMarked
package dev.ordeal.systems.endpoint.naive;

import org.jspecify.annotations.NullMarked;
