package dev.ordeal.workloads;

import dev.ordeal.checkers.Lease;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.ClientProgram;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A lock client that names its node as the {@linkplain Lease#HOLDER_NODE holder} of each grant. */
record NodeHeldLock(AsyncClient client, String node) implements AsyncClient {
  /** Returns a connector of such clients if they run in their nodes, or else the given one. */
  static Client.Connector ifInNodes(Client.Connector connector) {
    return ClientProgram.isOwn(connector)
        ? node -> new NodeHeldLock((AsyncClient) connector.connect(node), node.name())
        : connector;
  }

  /** Returns whether a grant names a node as its holder. */
  static boolean isHeldByNode(Op grant) {
    return grant.value() instanceof Map<?, ?> fields && fields.containsKey(Lease.HOLDER_NODE);
  }

  @Override
  public CompletionStage<Op> begin(Op op) {
    return client
        .begin(op.f().equals("release") ? withHolder(op, null) : op)
        .thenApply(
            result ->
                op.f().equals("acquire") && result.type() == Op.Type.OK
                    ? withHolder(result, node)
                    : result);
  }

  private static Op withHolder(Op op, @Nullable String holder) {
    var fields = new LinkedHashMap<Object, @Nullable Object>();
    if (op.value() instanceof Map<?, ?> own) {
      fields.putAll(own);
    }
    fields.compute(Lease.HOLDER_NODE, (key, old) -> holder);
    return op.withValue(fields.isEmpty() ? null : fields);
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
