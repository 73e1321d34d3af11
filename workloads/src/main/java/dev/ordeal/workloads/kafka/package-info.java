/**
 * Observers of Kafka topics, and a client for logs with offsets. They need {@code
 * org.apache.kafka:kafka-clients} on the class path.
 */
@NullMarked
package dev.ordeal.workloads.kafka;

import org.jspecify.annotations.NullMarked;
