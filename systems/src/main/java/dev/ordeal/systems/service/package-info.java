/**
 * Code that the nodes of all example systems share: request dispatch, duplicate detection, calls
 * between nodes and option parsing.
 */
@NullMarked
package dev.ordeal.systems.service;

import org.jspecify.annotations.NullMarked;
