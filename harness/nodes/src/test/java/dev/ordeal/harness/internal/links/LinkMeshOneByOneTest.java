package dev.ordeal.harness.internal.links;

/**
 * Runs the tests of {@link LinkMeshTest} with a proxy server that changes links one at a time
 * instead of atomically.
 */
class LinkMeshOneByOneTest extends LinkMeshTest {
  @Override
  boolean jointly() {
    return false;
  }
}
