package dev.ordeal.systems.paxos;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.service.KeyFields;
import dev.ordeal.systems.service.Request;
import dev.ordeal.systems.service.ServiceNode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the leaderless consensus examples, whose nodes agree on one value for each
 * slot. A slot is an independent instance of consensus. A client proposes a value with the request
 * {@code decide {slot, value}}.
 */
abstract class DecisionNode extends ServiceNode {

  /** Proposes a value for a slot, and responds with the value that was decided. */
  abstract void decide(Request request, long slot, Object proposal);

  @Override
  protected final boolean serve(String type, Request request) {
    if (!type.equals("decide")) {
      return false;
    }
    decide(
        request, Bodies.number(request.body(), "slot"), KeyFields.value(request.body(), "value"));
    return true;
  }

  static Map<String, @Nullable Object> decided(long slot, @Nullable Object value) {
    return Bodies.of("type", "decide_ok", "slot", slot, "value", value);
  }

  @Override
  protected final String vocabulary() {
    return "a consensus node supports decide, role and ping";
  }

  @Override
  protected final boolean isLeader() {
    return false;
  }
}
