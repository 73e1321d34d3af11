import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Signals;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.history.Op;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An example for the manual: a nemesis that routes each operation to a custom nemesis or to the
 * built-in one.
 */
record CombinedNemesis(Nemesis custom, Nemesis builtIn) implements Nemesis {
  @Override
  public Set<String> fs() {
    return Stream.concat(custom.fs().stream(), builtIn.fs().stream()).collect(Collectors.toSet());
  }

  @Override
  public void requireSupport(Cluster cluster) {
    custom.requireSupport(cluster);
    builtIn.requireSupport(cluster);
  }

  @Override
  public void connect(Signals signals) {
    builtIn.connect(signals);
  }

  @Override
  public Object invoke(Op op, Cluster cluster) throws Exception {
    return (custom.fs().contains(op.f()) ? custom : builtIn).invoke(op, cluster);
  }

  @Override
  public void heal(Cluster cluster) throws Exception {
    healAndTell(cluster);
  }

  @Override
  public Object healAndTell(Cluster cluster) throws Exception {
    try {
      custom.heal(cluster);
    } catch (Exception failure) {
      builtIn.heal(cluster);
      throw failure;
    }
    return builtIn.healAndTell(cluster);
  }
}
