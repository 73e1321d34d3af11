package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Treats each durable record of a simulated disk as a file, whose path is the record's key. */
final class SimulatedFiles implements DataFiles {
  private final SimulatedCluster cluster;

  /** The copies, by node and key. */
  private final Map<List<String>, PlainMap> saved = new HashMap<>();

  SimulatedFiles(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  private Map<String, PlainMap> records(Node node) {
    return cluster.member(node).disk().durable();
  }

  private static PlainMap present(@Nullable PlainMap record, Node node, String file) {
    if (record == null) {
      throw new IllegalStateException(node.name() + " has no record " + file);
    }
    return record;
  }

  private PlainMap record(Node node, String file) {
    return present(records(node).get(file), node, file);
  }

  private void replace(Node node, String file, @Nullable PlainMap record) {
    Member member = cluster.member(node);
    if (member.incarnation() != null) {
      throw new IllegalStateException(
          node.name() + " is running: kill it before changing its files");
    }
    member.disk().replace(file, record);
  }

  @Override
  public SortedMap<String, Long> list(Node node) {
    var sizes = new TreeMap<String, Long>();
    records(node).forEach((key, record) -> sizes.put(key, (long) RecordBytes.of(record).length));
    return sizes;
  }

  @Override
  public byte[] read(Node node, String file, long offset, int length) {
    byte[] all = RecordBytes.of(record(node, file));
    return Arrays.copyOfRange(
        all, (int) Math.min(all.length, offset), (int) Math.min(all.length, offset + length));
  }

  @Override
  public String checksum(Node node, String file) {
    PlainMap record = record(node, file);
    return record + HexFormat.of().formatHex(RecordBytes.of(record));
  }

  @Override
  public void overwrite(Node node, String file, long offset, byte[] bytes) {
    PlainMap former = record(node, file);
    byte[] all = RecordBytes.of(former);
    System.arraycopy(bytes, 0, all, (int) offset, bytes.length);
    replace(node, file, RecordBytes.parse(former, all));
  }

  @Override
  public void truncate(Node node, String file, long size) {
    replace(node, file, RecordBytes.parse(record(node, file), read(node, file, 0, (int) size)));
  }

  @Override
  public void delete(Node node, String file) {
    replace(node, file, null);
  }

  @Override
  public boolean save(Node node, String file) {
    return saved.compute(List.of(node.name(), file), (key, old) -> records(node).get(file)) != null;
  }

  @Override
  public void restore(Node node, String file) {
    replace(node, file, present(saved.remove(List.of(node.name(), file)), node, file));
  }
}
