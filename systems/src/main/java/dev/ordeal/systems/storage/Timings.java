package dev.ordeal.systems.storage;

import java.time.Duration;

/**
 * The timeouts of a disk array.
 *
 * @param timeout the request timeout
 * @param retry how long to wait for a disk's response before the request is resent
 * @param scrub the duration of one scrub, which checks all blocks of a disk for corruption
 */
record Timings(Duration timeout, Duration retry, Duration scrub) {}
