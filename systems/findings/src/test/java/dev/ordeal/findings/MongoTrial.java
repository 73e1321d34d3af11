package dev.ordeal.findings;

import com.mongodb.client.MongoClients;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("benchmark")
@Requires(program = "mongod", conda = "mongodb")
@ExtendWith(OrdealExtension.class)
class MongoTrial {
  static final Service MONGO = Service.mongodb("mongo").replicated();

  static Client client(Node node, String w) {
    String options = "&readConcernLevel=majority&timeoutMS=5000&retryWrites=false&w=" + w;
    var mongo = MongoClients.create(MONGO.connectionString(node) + options);
    var set = mongo.getDatabase("test").getCollection("set");
    Callable<List<Long>> read = () -> set.distinct("_id", Long.class).into(new ArrayList<>());
    return Clients.set(n -> set.insertOne(new Document("_id", n)), read).closing(mongo);
  }

  @ParameterizedTest
  @ValueSource(strings = {"majority", "1"})
  void only_majority_writes_survive_in_a_replica_set(String w, Trial trial) {
    var set = Sets.durable(node -> Outcomes.standard().reads("read").around(client(node, w)));
    var test = trial.on(Stack.of(MONGO)).workload(set);
    var run = test.concurrency(6).pace(0.3).survivesLossOf(1).allExperiments().failFast().run();
    if (w.equals("majority")) run.assertValid();
    else run.assertAnomaly("lost-element");
  }
}
