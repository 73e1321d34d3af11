package dev.ordeal.harness.client;

import dev.ordeal.checkers.Lease;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A client that names its node as the {@linkplain Lease#HOLDER_NODE holder} of each grant. */
record NodeHeldLock(AsyncClient client, String node) implements AsyncClient {
  @Override
  public CompletionStage<Op> begin(Op op) {
    return client
        .begin(op.f().equals("release") ? withoutHolder(op) : op)
        .thenApply(result ->
            op.f().equals("acquire") && result.type() == Op.Type.OK ? withHolder(result) : result);
  }

  /** A result that is not a map belongs to a custom workload, and is left as it is. */
  private Op withHolder(Op grant) {
    var fields = new LinkedHashMap<Object, @Nullable Object>();
    if (grant.value() instanceof Map<?, ?> own) {
      fields.putAll(own);
    } else if (grant.value() != null) {
      return grant;
    }
    fields.put(Lease.HOLDER_NODE, node);
    return grant.withValue(fields);
  }

  private static Op withoutHolder(Op release) {
    if (!(release.value() instanceof Map<?, ?> own) || !own.containsKey(Lease.HOLDER_NODE)) {
      return release;
    }
    var fields = new LinkedHashMap<Object, @Nullable Object>(own);
    fields.remove(Lease.HOLDER_NODE);
    return release.withValue(fields.isEmpty() ? null : fields);
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
