package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Opens clients that perform both actions and observations. The client of an action is opened on
 * first use, so that observers also work while a node is down.
 */
public final class ActionConnector implements RunConnector {
  /** The function behind an observer. */
  @FunctionalInterface
  public interface Source {
    /** Returns ids or offending items. */
    Collection<?> read(Node node) throws Exception;
  }

  private final List<ActionKind> kinds;
  private final Map<Declaration, Source> observers;
  private final Optional<Duration> timeout;
  private final IssuedIds issued;
  private final Map<Declaration, ObserverContext> contexts = new HashMap<>();

  /** Creates a connector, given the timeout of an observation if the user has set one. */
  public ActionConnector(
      List<ActionKind> kinds, Map<Declaration, Source> observers, Optional<Duration> timeout) {
    this.kinds = kinds;
    this.observers = observers;
    this.timeout = timeout;
    Flows flows = ActionKind.flows(kinds);
    issued = new IssuedIds(flows);
    observers.forEach((one, source) -> {
      String flow =
          source instanceof Contents contents
              ? contents.flow()
              : flows.flow(one, observers.keySet());
      contexts.put(one, new ObserverContext(one, flow, issued));
    });
  }

  @Override
  public Client.Connector forRun() {
    var fresh =
        kinds.stream()
            .map(kind ->
                kind.connector() instanceof RunConnector shared
                    ? kind.through(shared.forRun())
                    : kind);
    return new ActionConnector(fresh.toList(), observers, timeout);
  }

  @Override
  public boolean mayBeCutOff(String observer) {
    return contexts.entrySet().stream()
        .anyMatch(one -> one.getKey().name().equals(observer) && one.getValue().mayBeCutOff());
  }

  @Override
  public void onFault() {
    contexts.values().forEach(ObserverContext::onFault);
  }

  @Override
  public Optional<Set<String>> queriedWords() {
    return Optional.of(
        contexts.values().stream()
            .flatMap(one -> one.queried().stream())
            .collect(Collectors.toSet()));
  }

  @Override
  public boolean toleratesOldData() {
    return true;
  }

  @Override
  public Client connect(Node node) {
    return new Session(node);
  }

  /** Runs an observer on a thread of its own, which is abandoned if it hangs. */
  private Op observe(Op op, Node node) throws InterruptedException {
    Declaration declared = Declaration.in(op).orElseThrow();
    ObserverContext context = Objects.requireNonNull(contexts.get(declared));
    var task = new FutureTask<>(() -> op.ok(context.run(() -> read(declared, node))));
    Daemons.start("ordeal-observer", task);
    var limit = ObserverTimeout.of(timeout);
    try {
      return limit.await(task, context::responses);
    } catch (TimeoutException late) {
      return op.fail(
          FailureCause.NO_RESPONSE,
          "no result within the observerTimeout of " + limit.limit().toMillis() / 1e3 + " s");
    } catch (ExecutionException failure) {
      return op.fail(FailureCause.ERROR, text(Objects.requireNonNull(failure.getCause())));
    } finally {
      task.cancel(true);
    }
  }

  private List<?> read(Declaration declared, Node node) throws Exception {
    var rows =
        ObserverResults.plain(Objects.requireNonNull(observers.get(declared)).read(node), declared);
    if (declared.rule() == Rule.ALWAYS || declared.rule() == Rule.EVENTUALLY) {
      var payloads =
          kinds.stream()
              .flatMap(kind ->
                  kind.connector() instanceof HttpAction http
                      ? Stream.of(http.payloads())
                      : Stream.empty());
      return Payloads.traced(rows, payloads.toList());
    }
    issued.observed(declared, rows);
    return rows;
  }

  private static String text(Throwable thrown) {
    String message = thrown.getMessage();
    return thrown.getClass().getSimpleName()
        + (message == null ? "" : ": " + Secrets.redact(message).strip().replaceAll("\\s+", " "));
  }

  /** Blocks in real time, and passes on the asynchronous operations of a simulation. */
  private final class Session implements AsyncClient {
    private final Node node;
    private final Map<String, Client> clients = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    Session(Node node) {
      this.node = node;
    }

    @Override
    public Op invoke(Op op) throws Exception {
      var end = issued.begin(op);
      try {
        Op result = client(op.f()).invoke(op);
        end.accept(result, null);
        return result;
      } catch (Exception thrown) {
        end.accept(null, thrown);
        throw thrown;
      }
    }

    @Override
    public CompletionStage<Op> begin(Op op) {
      var end = issued.begin(op);
      return start(op).whenComplete(end);
    }

    private CompletionStage<Op> start(Op op) {
      try {
        Client client = client(op.f());
        return client instanceof AsyncClient async
            ? async.begin(op)
            : CompletableFuture.completedFuture(client.invoke(op));
      } catch (InterruptedException interrupt) {
        Thread.currentThread().interrupt();
        return CompletableFuture.failedFuture(interrupt);
      } catch (Exception thrown) {
        return CompletableFuture.failedFuture(thrown);
      }
    }

    private Client client(String f) throws IOException {
      if (Observers.isObservation(f)) {
        return op -> observe(op, node);
      }
      Client client = clients.get(f);
      if (client != null) {
        return client;
      }
      var kind = kinds.stream().filter(one -> one.name().equals(f)).findFirst().orElseThrow();
      try {
        client = kind.connector().connect(node);
      } catch (ClientContractException broken) {
        throw broken;
      } catch (Exception refused) {
        String why = "cannot connect to " + node.name() + ": " + text(refused);
        return op -> op.fail(FailureCause.NOT_SENT, why);
      }
      if (client == null) {
        throw new ClientContractException("the connector of " + f + " returned null");
      }
      clients.put(f, client);
      if (isClosed) {
        close();
        return op -> op.fail(FailureCause.NOT_SENT, "the client was closed");
      }
      return client;
    }

    @Override
    public void close() throws IOException {
      isClosed = true;
      close(kinds.iterator());
    }

    /** Closes every client, even if closing one of them fails. */
    private void close(Iterator<ActionKind> rest) throws IOException {
      if (rest.hasNext()) {
        Client client = clients.remove(rest.next().name());
        try (client) {
          close(rest);
        }
      }
    }
  }
}
