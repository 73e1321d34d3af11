package dev.ordeal.systems.backup;

import dev.ordeal.systems.port.Bodies;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A view in primary-backup replication: the assignment of the primary and backup roles to nodes.
 *
 * @param number increases by one with each view, and serves as the primary's term in the log
 * @param primary the node that serves all clients
 * @param members the primary, and the backups that must store every write before it is acknowledged
 */
record View(long number, String primary, List<String> members) {

  View next(String newPrimary, List<String> newMembers) {
    return new View(number + 1, newPrimary, newMembers);
  }

  Map<String, @Nullable Object> body() {
    return Bodies.of("number", number, "primary", primary, "members", members);
  }

  static View of(Map<String, @Nullable Object> body) {
    return new View(
        Bodies.number(body, "number"), Bodies.text(body, "primary"), Bodies.texts(body, "members"));
  }
}
