package dev.ordeal.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Logs;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStoreSerializer;
import io.microraft.statemachine.StateMachine;
import io.microraft.store.sqlite.RaftSqliteStore;
import io.microraft.transport.Transport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A trial of a log that MicroRaft 0.9 replicates to three nodes, with its own SQLite store. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class MicroRaftTrial {
  private static final Http HTTP = Http.within(ofSeconds(2));

  private static boolean leads(Node node) throws Exception {
    return HTTP.at(node.direct(node.name())).get("/leader").send().value().equals(true);
  }

  private static Client client(HttpSession http) {
    return Client.on("append", op -> http.post("/append").json(op.value()).complete(op))
        .on("read", op -> http.get("/read").complete(op));
  }

  private static Trial list(Trial trial) {
    var server = JavaCommand.of(Server.class).withTests().flags("-Xmx128m");
    var raft =
        Service.java("raft", server)
            .replicas(3)
            .port("peer", 8081)
            .arguments("${host}", "${port}", "${peer.port}", "${number}")
            .arguments("${raft-1.peer.address}", "${raft-2.peer.address}", "${raft-3.peer.address}")
            .probe(Question.http("/leader"))
            .leaderWhen(MicroRaftTrial::leads);
    return trial
        .on(Stack.of(raft))
        .workload(Logs.linearizable(HTTP.connector(MicroRaftTrial::client)))
        .concurrency(6)
        .pace(0.2)
        .faults(Plan.parse("everything but kill it, crash-first-start"))
        .allExperiments();
  }

  @Test
  void the_list_passes_it(Trial trial) {
    list(trial).run().assertValid();
  }

  /** A node with an HTTP API. Only the leader appends and reads. */
  public static final class Server implements StateMachine {
    private String entries = "";

    public static void main(String[] arguments) throws IOException {
      var self = new Member(Integer.parseInt(arguments[3]));
      var store =
          RaftSqliteStore.create(new File("raft.db"), new DefaultRaftModelFactory(), new Codecs());
      var config =
          RaftConfig.newBuilder()
              .setLeaderHeartbeatPeriodSecs(1)
              .setLeaderHeartbeatTimeoutSecs(3)
              .setCommitCountToTakeSnapshot(200)
              .setMaxPendingLogEntryCount(100);
      var builder =
          RaftNode.newBuilder()
              .setGroupId("log")
              .setConfig(config.build())
              .setStore(store)
              .setStateMachine(new Server())
              .setTransport(new Peers(List.of(arguments).subList(4, 7)));
      store
          .getRestoredRaftState(false)
          .ifPresentOrElse(
              builder::setRestoredState,
              () ->
                  builder
                      .setLocalEndpoint(self)
                      .setInitialGroupMembers(
                          List.of(new Member(1), new Member(2), new Member(3))));
      var raft = builder.build();
      raft.start().join();

      var peers = listen(arguments[0], arguments[2]);
      peers.createContext(
          "/",
          call -> {
            raft.handle(
                new Codec<>(RaftMessage.class).deserialize(call.getRequestBody().readAllBytes()));
            respond(call, 200, "");
          });
      peers.start();
      var api = listen(arguments[0], arguments[1]);
      api.createContext(
          "/leader", call -> respond(call, 200, self.equals(raft.getTerm().getLeaderEndpoint())));
      api.createContext(
          "/read",
          call ->
              complete(
                  call,
                  raft.query("", QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())));
      api.createContext(
          "/append",
          call -> {
            var entry = new String(call.getRequestBody().readAllBytes(), UTF_8);
            if (self.equals(raft.getTerm().getLeaderEndpoint())) {
              complete(call, raft.replicate(entry));
            } else {
              respond(call, 409, "not the leader");
            }
          });
      api.start();
    }

    private static void complete(HttpExchange call, CompletableFuture<Ordered<Object>> result) {
      var _ =
          result.whenComplete((done, failure) ->
              respond(
                  call, failure == null ? 200 : 500, failure == null ? done.getResult() : failure));
    }

    private static HttpServer listen(String host, String port) throws IOException {
      return HttpServer.create(new InetSocketAddress(host, Integer.parseInt(port)), 0);
    }

    private static void respond(HttpExchange call, int status, Object body) {
      try (call) {
        call.sendResponseHeaders(status, 0);
        call.getResponseBody().write(("" + body).getBytes(UTF_8));
      } catch (IOException gone) {
        System.err.println("cannot respond: " + gone);
      }
    }

    /** Appends an entry, or returns the log if the operation is empty. */
    @Override
    public Object runOperation(long index, Object operation) {
      if (operation.equals("")) {
        return "[" + entries + "]";
      }
      entries += (entries.isEmpty() ? "" : ",") + operation;
      return operation;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      chunks.accept(entries);
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
      entries = (String) chunks.get(0);
    }

    @Override
    public Object getNewTermOperation() {
      return "";
    }
  }

  private record Member(int number) implements RaftEndpoint, Serializable {
    @Override
    public Object getId() {
      return number;
    }
  }

  /** Sends each message as an HTTP request. MicroRaft tolerates lost and reordered messages. */
  private record Peers(List<String> addresses) implements Transport {
    private static final HttpClient SENDER =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
      var request =
          HttpRequest.newBuilder(URI.create("http://" + addresses.get((int) target.getId() - 1)))
              .timeout(ofSeconds(2))
              .POST(
                  HttpRequest.BodyPublishers.ofByteArray(
                      new Codec<>(RaftMessage.class).serialize(message)));
      var _ = SENDER.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding());
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return true;
    }
  }

  private record Codec<T>(Class<T> type) implements RaftStoreSerializer.Serializer<T> {
    @Override
    public byte[] serialize(T value) {
      var bytes = new ByteArrayOutputStream();
      try (var out = new ObjectOutputStream(bytes)) {
        out.writeObject(value);
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
      return bytes.toByteArray();
    }

    @Override
    public T deserialize(byte[] bytes) {
      try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
        return type.cast(in.readObject());
      } catch (IOException | ClassNotFoundException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  private static final class Codecs implements RaftStoreSerializer {
    @Override
    public Serializer<RaftGroupMembersView> raftGroupMembersViewSerializer() {
      return new Codec<>(RaftGroupMembersView.class);
    }

    @Override
    public Serializer<RaftEndpoint> raftEndpointSerializer() {
      return new Codec<>(RaftEndpoint.class);
    }

    @Override
    public Serializer<LogEntry> logEntrySerializer() {
      return new Codec<>(LogEntry.class);
    }

    @Override
    public Serializer<SnapshotChunk> snapshotChunkSerializer() {
      return new Codec<>(SnapshotChunk.class);
    }

    @Override
    public Serializer<RaftEndpointPersistentState> raftEndpointPersistentStateSerializer() {
      return new Codec<>(RaftEndpointPersistentState.class);
    }

    @Override
    public Serializer<RaftTermPersistentState> raftTermPersistentState() {
      return new Codec<>(RaftTermPersistentState.class);
    }
  }
}
