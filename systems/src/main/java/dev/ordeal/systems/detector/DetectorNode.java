package dev.ordeal.systems.detector;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.service.Request;
import dev.ordeal.systems.service.ServiceNode;
import java.util.List;

/** The base class of failure detector nodes, which report the nodes that they suspect. */
abstract class DetectorNode extends ServiceNode {

  /** Returns the nodes that this node currently suspects of having failed. */
  abstract List<String> suspects();

  @Override
  protected final boolean isLeader() {
    return false;
  }

  @Override
  protected final boolean serve(String type, Request request) {
    if (!type.equals("suspects")) {
      return false;
    }
    request.answer(Bodies.of("type", "suspects_ok", "node", host().name(), "suspects", suspects()));
    return true;
  }

  @Override
  protected final String vocabulary() {
    return "a failure detector supports suspects, role and ping";
  }
}
