package dev.ordeal.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A sweep of a single Ratis server. Acknowledged entries must be applied exactly once. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class RatisSweepTrial {

  private static final Client.Connector CLIENT =
      Outcomes.standard()
          .within(ofSeconds(3))
          .reads("read")
          .connector(node -> {
            var client =
                RaftClient.newBuilder()
                    .setProperties(Server.netty())
                    .setRaftGroup(Server.group("" + node.hostPort()))
                    .setRetryPolicy(RetryPolicies.noRetry())
                    .build();
            return Clients.set(
                    id -> ids(client.io().send(Message.valueOf("" + id))),
                    () -> ids(client.io().sendReadOnly(Message.EMPTY)))
                .closing(client);
          });

  private static List<Long> ids(RaftClientReply reply) throws IOException {
    if (!reply.isSuccess()) {
      throw new IOException(reply.getException());
    }
    return reply.getMessage().getContent().toStringUtf8().lines().map(Long::valueOf).toList();
  }

  private static Trial sweep(Trial trial) {
    var server = JavaCommand.of(Server.class).withTests().arguments("${host}", "${port}");
    return trial
        .on(ProcessBackend.of(1, server).readyWhenLogged("leader is ready").probe(Question.none()))
        .workload(Sets.durable(CLIENT))
        .concurrency(2)
        .pace(0.1)
        .faults(Plan.sweep().in("org.apache.ratis"))
        .time(ofMinutes(35));
  }

  @Test
  void acknowledged_entries_are_applied_once(Trial trial) {
    Seeds.configured(1).assertValid(sweep(trial));
  }

  /** Stores the entries in a queue, so that an entry that is applied twice is visible. */
  public static final class Server extends BaseStateMachine {
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final Queue<String> elements = new ConcurrentLinkedQueue<>();

    /** Rolls the log, takes a snapshot and purges the log about every 20 entries. */
    public static void main(String[] arguments) throws Exception {
      var properties = netty();
      NettyConfigKeys.Server.setHost(properties, arguments[0]);
      NettyConfigKeys.Server.setPort(properties, Integer.parseInt(arguments[1]));
      RaftServerConfigKeys.setStorageDir(properties, List.of(new File("raft")));
      RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(512));
      RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(512));
      RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
      RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
      RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 20);
      RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
      RaftServer.newBuilder()
          .setServerId(RaftPeerId.valueOf("n1"))
          .setGroup(group(arguments[0] + ":" + arguments[1]))
          .setProperties(properties)
          .setStateMachine(new Server())
          .setOption(RaftStorage.StartupOption.RECOVER)
          .build()
          .start();
      Thread.currentThread().join();
    }

    static RaftProperties netty() {
      var properties = new RaftProperties();
      RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
      return properties;
    }

    static RaftGroup group(String address) {
      var peer = RaftPeer.newBuilder().setId("n1").setAddress(address).build();
      return RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(1, 1)), peer);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId id, RaftStorage raft) throws IOException {
      super.initialize(server, id, raft);
      storage.init(raft);
      var snapshot = storage.getLatestSnapshot();
      if (snapshot != null) {
        elements.addAll(Files.readAllLines(snapshot.getFile().getPath()));
        setLastAppliedTermIndex(snapshot.getTermIndex());
      }
    }

    @Override
    public void notifyLeaderReady() {
      System.out.println("leader is ready");
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
      return storage;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      var entry = transaction.getLogEntry();
      elements.add(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return completedFuture(Message.EMPTY);
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
      return completedFuture(Message.valueOf(String.join("\n", elements)));
    }

    /** Ratis calls this method on the thread that applies entries, so the state is consistent. */
    @Override
    public long takeSnapshot() throws IOException {
      var last = getLastAppliedTermIndex();
      File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
      try (var out = new AtomicFileOutputStream(file)) {
        out.write(String.join("\n", elements).getBytes(UTF_8));
      }
      var info = new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file));
      storage.updateLatestSnapshot(new SingleFileSnapshotInfo(info, last));
      return last.getIndex();
    }
  }
}
