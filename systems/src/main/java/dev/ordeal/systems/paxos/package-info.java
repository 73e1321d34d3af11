/**
 * Three consensus systems. {@code paxos-votes} (buggy) is a plain majority vote. {@code
 * paxos-single} runs single-decree Paxos for each slot. {@code paxos-log} is Multi-Paxos, which
 * replicates the command log of a key-value store.
 *
 * <p>Section numbers refer to Lamport, <a
 * href="https://lamport.azurewebsites.net/pubs/paxos-simple.pdf">Paxos Made Simple</a>, 2001.
 */
@NullMarked
package dev.ordeal.systems.paxos;

import org.jspecify.annotations.NullMarked;
