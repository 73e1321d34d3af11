package dev.ordeal.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.time.Duration.ofSeconds;

import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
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
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A trial of a log that SOFAJRaft 1.4.1 replicates to three nodes, on disks that lose power. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class JRaftTrial {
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
    var jraft =
        Service.java("jraft", server)
            .replicas(3)
            .port("raft", 8081)
            .arguments("${host}", "${port}", "${raft.port}", "${raft.advertised.address}")
            .arguments(
                "${jraft-1.raft.advertised.address},${jraft-2.raft.advertised.address},"
                    + "${jraft-3.raft.advertised.address}")
            .withDisks()
            .probe(Question.http("/leader"))
            .leaderWhen(JRaftTrial::leads);
    return trial
        .on(Stack.of(jraft))
        .workload(Logs.linearizable(HTTP.connector(JRaftTrial::client)))
        .concurrency(6)
        .pace(0.2)
        .faults(Plan.parse("everything but kill it, crash-first-start"))
        .allExperiments();
  }

  @Test
  void the_list_passes_it(Trial trial) {
    list(trial).run().assertValid();
  }

  /** A node with an HTTP API. Only the leader appends, and every node reads with ReadIndex. */
  public static final class Server extends StateMachineAdapter {
    private volatile String entries = "";

    public static void main(String[] arguments) throws IOException {
      var log = new Server();
      var options = new NodeOptions();
      options.setFsm(log);
      options.setInitialConf(JRaftUtils.getConfiguration(arguments[4]));
      options.setLogUri("log");
      options.setRaftMetaUri("meta");
      options.setSnapshotUri("snapshot");
      options.setSnapshotIntervalSecs(10);
      // JRaft's own factory would listen on all interfaces.
      RpcFactoryHelper.rpcFactory().ensurePipeline();
      var rpc =
          new BoltRpcServer(new RpcServer(arguments[0], Integer.parseInt(arguments[2]), true));
      RaftRpcServerFactory.addRaftRequestProcessors(rpc);
      var raft =
          new RaftGroupService("log", JRaftUtils.getPeerId(arguments[3]), options, rpc).start();

      var http =
          HttpServer.create(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])), 0);
      http.createContext("/leader", call -> respond(call, 200, "" + raft.isLeader()));
      http.createContext("/read", call -> raft.readIndex(new byte[0], log.reader(call)));
      http.createContext(
          "/append",
          call -> {
            var entry = ByteBuffer.wrap(call.getRequestBody().readAllBytes());
            if (raft.isLeader()) {
              raft.apply(
                  new Task(entry, done -> respond(call, done.isOk() ? 200 : 500, "" + done)));
            } else {
              respond(call, 409, "not the leader");
            }
          });
      http.start();
    }

    private ReadIndexClosure reader(HttpExchange call) {
      return new ReadIndexClosure() {
        @Override
        public void run(Status status, long index, byte[] context) {
          if (status.isOk()) {
            respond(call, 200, "[" + entries + "]");
          } else {
            respond(call, 500, "" + status);
          }
        }
      };
    }

    private static void respond(HttpExchange call, int status, String body) {
      try (call) {
        call.sendResponseHeaders(status, 0);
        call.getResponseBody().write(body.getBytes(UTF_8));
      } catch (IOException gone) {
        System.err.println("cannot respond: " + gone);
      }
    }

    @Override
    public void onApply(Iterator committed) {
      for (; committed.hasNext(); committed.next()) {
        var before = entries;
        entries =
            before + (before.isEmpty() ? "" : ",") + UTF_8.decode(committed.getData().duplicate());
        if (committed.done() != null) {
          committed.done().run(Status.OK());
        }
      }
    }

    /** After an error of its storage, such as a full disk, a node is useless until it restarts. */
    @Override
    public void onError(RaftException failure) {
      super.onError(failure);
      Runtime.getRuntime().halt(1);
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
      try {
        Files.writeString(Path.of(writer.getPath(), "entries"), entries, CREATE_NEW, SYNC);
        writer.addFile("entries");
        done.run(Status.OK());
      } catch (IOException failure) {
        done.run(new Status(RaftError.EIO, "%s", failure));
      }
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
      try {
        entries = Files.readString(Path.of(reader.getPath(), "entries"));
        return true;
      } catch (IOException failure) {
        System.err.println("cannot load the snapshot: " + failure);
        return false;
      }
    }
  }
}
