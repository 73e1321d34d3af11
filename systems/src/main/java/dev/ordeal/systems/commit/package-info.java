/**
 * Transactions across shards with two-phase commit (2PC), in five variants: a naive one, two with
 * common bugs, a correct but blocking one, and a correct one with replicated decisions.
 */
@NullMarked
package dev.ordeal.systems.commit;

import org.jspecify.annotations.NullMarked;
