/** Tests that every checker keeps its deadline and its memory bound. */
package dev.ordeal.checkers.budget;
