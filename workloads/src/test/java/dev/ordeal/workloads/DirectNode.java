package dev.ordeal.workloads;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.cluster.simulated.LatencyDistribution;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.MemoryLock.Defect;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stub node that has only a name, and a made-up direct address for each service. */
  record DirectNode(String name) implements Node {
    @Override
    public HostPort direct(String service, String port) {
      return new HostPort(service + port, 5432);
    }

    @Override
    public InetSocketAddress address() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Rpc rpc() {
      throw new UnsupportedOperationException();
    }
  }
