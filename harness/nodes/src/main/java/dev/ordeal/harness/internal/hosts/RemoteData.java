package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.internal.packets.Shell;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Inspects and changes the data folders of nodes on hosts.
 *
 * @param hosts returns the connection to the host of a node
 * @param alive tests whether a node is running
 * @param erased is called when the data of a node has been erased
 * @param isGiven tests whether the test gave a file to a node
 */
record RemoteData(
    Function<String, HostConnection> hosts,
    Predicate<Node> alive,
    Consumer<Node> erased,
    BiPredicate<Node, String> isGiven)
    implements Storage, DataFiles {

  /** Returns the folder of a node on its host, which has its data folder and others. */
  static String home(HostConnection host, String node) {
    return host.facts().root() + "/nodes/" + node;
  }

  private String run(String what, String node, String script) {
    var host = hosts.apply(node);
    return host.require(what, "cd " + Shell.quoteText(home(host, node)) + " || exit\n" + script);
  }

  /** Writes a file that the test gives to a node. */
  void write(String node, String name, String text) {
    if (List.of(name.split("/", -1)).contains("..")) {
      throw new SetupFailure(
          "on a host, the file " + name + " of " + node + " must be in its data folder");
    }
    run(
        "write the file " + name + " of " + node,
        node,
        "file=data/%s; mkdir -p -- \"${file%%/*}\" && printf %%s %s >\"$file\""
            .formatted(Shell.quoteText(name), Shell.quoteText(text)));
  }

  @Override
  public Optional<String> obstacle(Node node) {
    return Optional.empty();
  }

  @Override
  public void erase(Node node) {
    requireDown(node);
    run(
        "erase " + node.name(),
        node.name(),
        "chmod -R u+rwX data; find data -mindepth 1 -maxdepth 1 -exec rm -rf {} +");
    erased.accept(node);
  }

  @Override
  public Optional<Boolean> hasData(Node node) {
    String script = "find data -mindepth 1 | head -n 1";
    return Optional.of(!run("list the files of " + node.name(), node.name(), script).isEmpty());
  }

  private void requireDown(Node node) {
    if (alive.test(node)) {
      throw new IllegalStateException(
          node.name() + " is running: kill it before changing its files");
    }
  }

  private static byte[] decode(String base64) {
    return Base64.getMimeDecoder().decode(base64);
  }

  /** A running node may delete a file during the search, which makes {@code find} fail. */
  @Override
  public SortedMap<String, Long> list(Node node) {
    String script = "cd data && sizes | base64";
    byte[] listing = decode(run("list the files of " + node.name(), node.name(), script));
    var sizes = new TreeMap<String, Long>();
    for (String entry : new String(listing, StandardCharsets.UTF_8).split("\0", -1)) {
      String[] parts = entry.split(" ", 2);
      if (parts.length == 2 && !isGiven.test(node, parts[1])) {
        sizes.put(parts[1], Long.parseLong(parts[0]));
      }
    }
    return sizes;
  }

  /** Runs a script in which {@code $file} is a file of the node, and {@code $copy} its copy. */
  private String access(String verb, Node node, String file, String script) {
    return run(
        verb + " the file " + file + " of " + node.name(),
        node.name(),
        "set -o pipefail; name=%s; copy=saved/$name\n%s".formatted(Shell.quoteText(file), script));
  }

  private static String find(Node node) {
    return "data_file " + Shell.quoteText(node.name()) + " \"$name\"";
  }

  private void change(String verb, Node node, String file, String script) {
    requireDown(node);
    access(verb, node, file, find(node) + " && " + script);
  }

  @Override
  public byte[] read(Node node, String file, long offset, int length) {
    String script =
        " && dd \"if=$file\" bs=64K skip=%d count=%d iflag=skip_bytes,count_bytes status=none"
            + " | base64";
    return decode(access("read", node, file, find(node) + script.formatted(offset, length)));
  }

  @Override
  public String checksum(Node node, String file) {
    return access("read", node, file, find(node) + " && md5sum <\"$file\"");
  }

  @Override
  public void overwrite(Node node, String file, long offset, byte[] bytes) {
    change(
        "overwrite",
        node,
        file,
        ("base64 -d <<<'%s' | changing dd \"of=$file\" seek=%d oflag=seek_bytes conv=notrunc"
                + " status=none")
            .formatted(Base64.getEncoder().encodeToString(bytes), offset));
  }

  @Override
  public void truncate(Node node, String file, long size) {
    change(
        "truncate",
        node,
        file,
        "{ (($(stat -c %%s \"$file\") <= %1$d)) || changing truncate -s %1$d \"$file\"; }"
            .formatted(size));
  }

  @Override
  public void delete(Node node, String file) {
    change("delete", node, file, "rm -f -- \"$file\"");
  }

  @Override
  public boolean save(Node node, String file) {
    String copy = " && mkdir -p -- \"${copy%/*}\" && cp -f -- \"$file\" \"$copy\" && echo saved";
    return access("copy", node, file, find(node) + copy + " || test ! -e \"$file\"")
        .equals("saved");
  }

  @Override
  public void restore(Node node, String file) {
    change("restore", node, file, "changing cp -- \"$copy\" \"$file\" && rm -f -- \"$copy\"");
  }
}
