/** Tests that no two clusters are given the same port. */
package dev.ordeal.harness.internal.ports;
