package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.Messages;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.util.List;
import java.util.Set;

/** Faults that drop, delay or hold the messages of one type between simulated nodes. */
public final class MessageFaults {

  /** Drops messages with a probability. */
  public static final FaultKind DROP =
      kind(
          "drop-messages shape type probability",
          "dropped",
          (messages, links, type, values) ->
              messages.drop(
                  links,
                  type,
                  Double.parseDouble(values.text("probability")),
                  values.random().nextLong()));

  /** Delays messages independently of each other, which reorders them. */
  public static final FaultKind DELAY =
      kind(
          "delay-messages shape type mean",
          "delayed",
          (messages, links, type, values) ->
              messages.delay(
                  links, type, TimeText.parse(values.text("mean")), values.random().nextLong()));

  /** Holds messages back until the heal. */
  public static final FaultKind HOLD =
      kind(
          "hold-messages shape type count",
          "held",
          (messages, links, type, values) ->
              messages.hold(
                  links,
                  type,
                  values.has("count") ? Long.parseLong(values.text("count")) : Long.MAX_VALUE));

  /** Follows messages by copies of earlier ones. */
  public static final FaultKind REPEAT =
      kind(
          "repeat-messages shape type probability",
          "repeated",
          (messages, links, type, values) ->
              messages.repeat(
                  links,
                  type,
                  Double.parseDouble(values.text("probability")),
                  values.random().nextLong()));

  static final List<FaultKind> KINDS = List.of(DROP, DELAY, HOLD, REPEAT);

  private MessageFaults() {}

  private interface Start {
    Messages.Interference on(Messages messages, Set<Link> links, String type, Parameters values);
  }

  private static FaultKind kind(String form, String done, Start start) {
    String name = form.substring(0, form.indexOf(' '));
    return FaultKind.of(form, "heal-" + name, () -> new Interfering(name, done, start));
  }

  private record Interfering(String name, String done, Start start) implements Mechanism {

    private Messages messages(Cluster cluster) {
      return Capabilities.require(
          cluster, Messages.class, "inject " + name + ", because only a simulation sees messages");
    }

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      messages(cluster);
      if (parameters.links(cluster).get().links().stream().anyMatch(Interfering::isOfClients)) {
        throw new SetupFailure(
            name + " affects only messages between nodes: use partition or slow for clients");
      }
    }

    private static boolean isOfClients(Link link) {
      return link.from().equals(Network.CLIENTS) || link.to().equals(Network.CLIENTS);
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) {
      Grudge grudge = parameters.links(cluster).get();
      String type = parameters.text("type");
      var active = start.on(messages(cluster), grudge.links(), type, parameters);
      undo.add(active::lift);
      undo.probeAtHeal(() ->
          active.affected() > 0
              ? new ProbeResult(true, "messages " + done + ": " + active.affected())
              : new ProbeResult(false, "no message of the type " + type + " was " + done));
      return new Effect(
          parameters.impactOn(grudge), new ProbeResult(false, ProbeReason.AT_HEAL.text()));
    }
  }
}
