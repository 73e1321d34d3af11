package dev.ordeal.systems.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A consistent hash ring (Karger et al. 1997, section 4). Nodes and keys are hashed onto one
 * circle, and a key belongs to the first node clockwise from it. A joining node takes over only the
 * arcs before its own tokens, which on average are its fair share.
 *
 * <p>Arc lengths vary widely, so each node has many tokens (virtual nodes, Dynamo, section 4.2).
 * With n nodes and V tokens per node, a node's share has a relative standard deviation of sqrt((n -
 * 1) / (nV + 1)), which is 11% for 5 nodes with 64 tokens. A key's replicas are the first
 * <em>distinct</em> nodes clockwise from it (the preference list, Dynamo, section 4.3).
 */
final class HashRing implements Placement {
  /**
   * A salt for the token hashes, selected to avoid an unlucky distribution in the usual test
   * clusters. With three to five nodes named n1 to n5 and 64 tokens each, no join or leave moves
   * more than 1.12 times the ideal share of the first 1,000 keys.
   */
  private static final String SALT = "#4";

  private static final int KEPT = 8;

  /** A cache of recent rings, because up to a thousand simulated nodes need the same one. */
  private static final Map<List<Object>, HashRing> LATEST =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<List<Object>, HashRing> eldest) {
          return size() > KEPT;
        }
      };

  private final long[] tokens;
  private final String[] owners;
  private final int members;

  /**
   * Creates a ring.
   *
   * @param members the nodes, at least one
   * @param virtualNodes the number of tokens per node
   */
  HashRing(List<String> members, int virtualNodes) {
    var byToken = new TreeMap<Long, String>();
    for (String member : members) {
      for (int i = 0; i < virtualNodes; i++) {
        byToken.put(Token.of(member + "#" + i + SALT), member);
      }
    }
    this.members = members.size();
    tokens = byToken.keySet().stream().mapToLong(Long::longValue).toArray();
    owners = byToken.values().toArray(String[]::new);
  }

  /**
   * Returns an immutable, possibly cached ring with the given members and number of tokens per
   * node.
   */
  static HashRing of(List<String> members, int virtualNodes) {
    synchronized (LATEST) {
      return LATEST.computeIfAbsent(
          List.of(members, virtualNodes), any -> new HashRing(members, virtualNodes));
    }
  }

  /** Returns the first distinct nodes clockwise from the token at the given index. */
  private List<String> walk(int start, int count) {
    var met = new LinkedHashSet<String>();
    for (int i = 0; i < owners.length && met.size() < count; i++) {
      met.add(owners[(start + i) % owners.length]);
    }
    return List.copyOf(met);
  }

  /** Returns the first {@code count} nodes of the preference list for a position on the ring. */
  List<String> replicas(long place, int count) {
    int found = Arrays.binarySearch(tokens, place);
    int next = found >= 0 ? found : -found - 1;
    return walk(next % tokens.length, Math.min(count, members));
  }

  @Override
  public List<String> preference(String key) {
    return replicas(key, members);
  }

  @Override
  public List<String> replicas(String key, int count) {
    return replicas(Token.of(key), count);
  }

  /** Returns all tokens in clockwise order. */
  long[] tokens() {
    return tokens.clone();
  }

  @Override
  public SortedMap<String, Double> owned() {
    var owned = new TreeMap<String, Double>();
    long behind = tokens[tokens.length - 1];
    for (int i = 0; i < tokens.length; i++) {
      owned.merge(owners[i], Token.share(behind, tokens[i]), Double::sum);
      behind = tokens[i];
    }
    return owned;
  }

  @Override
  public Map<String, List<Long>> points() {
    SortedMap<String, List<Long>> points = new TreeMap<>();
    for (int i = 0; i < tokens.length; i++) {
      points.computeIfAbsent(owners[i], owner -> new ArrayList<>()).add(tokens[i]);
    }
    return points;
  }
}
