package dev.ordeal.systems.commit;

import java.util.List;

/**
 * Maps each key to the node that owns it: the key's hash code modulo the number of shards. With the
 * hash codes of Java's strings and longs, consecutive integers and consecutive letters fall on
 * different shards.
 */
record Shards(List<String> nodes) {

  String of(Object key) {
    return nodes.get(Math.floorMod(key.hashCode(), nodes.size()));
  }
}
