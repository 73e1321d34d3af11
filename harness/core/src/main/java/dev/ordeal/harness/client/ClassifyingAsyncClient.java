package dev.ordeal.harness.client;

import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/**
 * Wraps an {@link AsyncClient}, and uses an {@link Outcomes} table to record each of its exceptions
 * as {@code fail} or {@code info}.
 */
final class ClassifyingAsyncClient implements AsyncClient {
  private final Outcomes outcomes;
  private final AsyncClient client;

  ClassifyingAsyncClient(Outcomes outcomes, AsyncClient client) {
    this.outcomes = outcomes;
    this.client = client;
  }

  @Override
  public CompletionStage<Op> begin(Op op) {
    return client
        .begin(op)
        .handle((response, thrown) ->
            thrown == null ? outcomes.validated(op, response) : outcomes.completion(op, thrown));
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
