package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.FaultRequest;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the nemesis operations that inject and heal a fault.
 *
 * @param words the fault as plan text
 * @param inject the function that injects it
 * @param heal the function that heals it
 * @param aim its targets and other parameters
 */
public record FaultOps(String words, String inject, String heal, Map<String, String> aim) {
  /** Returns the operations of a fault. */
  public static FaultOps of(Fault fault) {
    return new FaultOps(fault.words(), fault.inject(), fault.heal(), fault.aim());
  }

  /** Returns the injection with this id, and with a seed for its random choices. */
  public Op injection(InjectionId id, long draw) {
    return FaultRequest.injection(inject, aim, id, draw).op();
  }

  /** Returns a copy that targets neither these nodes nor their links. */
  public FaultOps exempting(List<String> nodes) {
    var narrowed = new LinkedHashMap<>(aim);
    if (!nodes.isEmpty()) {
      narrowed.put(Parameters.EXEMPT, String.join(",", nodes));
    }
    return new FaultOps(words, inject, heal, narrowed);
  }

  /** Returns whether an event completes an injection or a heal. */
  static boolean completes(Op event) {
    return event.isNemesis() && event.type().completes() && !EventCodec.isMark(event.f());
  }

  /** Returns the heal of the injection with this id. */
  public Op healing(InjectionId id) {
    return FaultRequest.heal(heal, id).op();
  }

  /** Returns a copy that targets one node. */
  public FaultOps on(String node) {
    var aimed = new LinkedHashMap<>(aim);
    aimed.put(Parameters.TARGETS, node);
    return new FaultOps(words, inject, heal, aimed);
  }
}
