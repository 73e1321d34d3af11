/**
 * Tests that long histories can be checked with the default stack size, that is, that no recursion
 * depth grows with the length of a history.
 */
package dev.ordeal.checkers.length;
