/** JDBC clients for the transactional workloads and for user-defined transactions. */
@NullMarked
package dev.ordeal.workloads.jdbc;

import org.jspecify.annotations.NullMarked;
