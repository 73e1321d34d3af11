/**
 * Observers of Kafka topics. They need {@code org.apache.kafka:kafka-clients} on the class path.
 */
@NullMarked
package dev.ordeal.workloads.kafka;

import org.jspecify.annotations.NullMarked;
