package dev.ordeal.nemesis;

import static java.util.function.Predicate.not;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The predefined ways to select the links that a network fault affects, such as isolating one node;
 * see the constants of {@link Shape}.
 */
enum ShapePattern {
  ISOLATE_ONE {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      return split(shuffled(nodes, random), 1);
    }
  },
  ISOLATE_MACHINE {
    /*
     * Selects no links. Isolating a machine requires knowing which nodes run on it, and node names
     * alone do not show that.
     */
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      return new Grudge(new TreeMap<>());
    }

    @Override
    Grudge grudge(Cluster cluster, RandomGenerator random) {
      var together = SharedMachine.drawn(cluster, random);
      var rest = cluster.nodes().stream().map(Node::name).filter(not(together::contains)).toList();
      return Grudge.between(List.of(List.copyOf(together), rest));
    }

    @Override
    void requireSupport(Cluster cluster) {
      SharedMachine.requireOthers(cluster);
    }
  },
  EVERYBODY {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      return Grudge.between(nodes.stream().map(List::of).toList());
    }
  },
  MINORITY_THIRD {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      return split(shuffled(nodes, random), Math.max(1, nodes.size() / 3));
    }
  },
  RING_CUTS {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      var order = shuffled(nodes, random);
      var blocked = new TreeMap<String, Set<String>>();
      for (int i = 0; i < order.size(); i++) {
        var neighbours = new HashSet<String>();
        neighbours.add(order.get((i + 1) % order.size()));
        neighbours.add(order.get(Math.floorMod(i - 1, order.size())));
        neighbours.remove(order.get(i));
        blocked.put(order.get(i), neighbours);
      }
      return new Grudge(blocked);
    }
  },
  ONE_PAIR {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      var order = shuffled(nodes, random);
      return order.size() < 2
          ? new Grudge(new TreeMap<>())
          : Shape.pair(order.get(0), order.get(1)).grudge(nodes, random);
    }
  },
  CLIENTS {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      int lost = Math.max(1, (nodes.size() - 1) / 2);
      var cutOff = shuffled(nodes, random).subList(0, lost);
      return Grudge.between(List.of(cutOff, List.of(Network.CLIENTS)));
    }
  },
  HALVES {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      return split(nodes, nodes.size() / 2);
    }
  },
  RANDOM_HALVES {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      return split(shuffled(nodes, random), nodes.size() / 2);
    }
  },
  MAJORITIES_RING {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      return ring(shuffled(nodes, random));
    }
  },
  BRIDGE {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      var order = shuffled(nodes, random);
      return split(order.subList(1, order.size()), (order.size() - 1) / 2);
    }
  },
  ONE_WAY {
    @Override
    Grudge grudge(List<String> nodes, RandomGenerator random) {
      var order = shuffled(nodes, random);
      return Grudge.oneWay(order.subList(1, order.size()), order.subList(0, 1));
    }
  };

  abstract Grudge grudge(List<String> nodes, RandomGenerator random);

  Grudge grudge(Cluster cluster, RandomGenerator random) {
    return grudge(cluster.nodes().stream().map(Node::name).toList(), random);
  }

  void requireSupport(Cluster cluster) {}

  private static Grudge split(List<String> nodes, int at) {
    return Grudge.between(List.of(nodes.subList(0, at), nodes.subList(at, nodes.size())));
  }

  private static Grudge ring(List<String> order) {
    int size = order.size();
    int majority = size / 2 + 1;
    int behind = majority / 2;
    // On a ring of three, all nodes would reach each other, so each receives only from the next.
    boolean closed = 2 * behind + 1 >= size;
    var blocked = new TreeMap<String, Set<String>>();
    for (int i = 0; i < size; i++) {
      var others = new HashSet<>(order);
      for (int step = closed ? 0 : -behind; step <= (closed ? majority - 1 : behind); step++) {
        others.remove(order.get(Math.floorMod(i + step, size)));
      }
      blocked.put(order.get(i), others);
    }
    return new Grudge(blocked);
  }

  private static List<String> shuffled(List<String> nodes, RandomGenerator random) {
    var order = new ArrayList<>(nodes);
    Collections.shuffle(order, new Random(random.nextLong()));
    return order;
  }
}
