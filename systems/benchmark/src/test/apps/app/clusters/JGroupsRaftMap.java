package app.clusters;

import app.App;
import app.Replica;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** The replicated map of jgroups-raft. Its reads and writes go to the leader. */
public final class JGroupsRaftMap implements Replica {
  private final ReplicatedStateMachine<Long, Long> map;
  private final RAFT raft;

  private JGroupsRaftMap(JChannel channel) {
    map = new ReplicatedStateMachine<Long, Long>(channel).timeout(1_000);
    raft = channel.getProtocolStack().findProtocol(RAFT.class);
  }

  /** The argument is the member's name. */
  public static void main(String[] arguments) throws Exception {
    App.log("starting");
    Logger.getLogger("").getHandlers()[0].setLevel(Level.FINE);
    // The group rejects a member while its earlier incarnation is in the view.
    App.retry(() -> join(arguments[0])).serve();
  }

  /** A failed attempt closes the channel's log, so each needs a new channel. */
  private static JGroupsRaftMap join(String name) throws Exception {
    var channel = new JChannel("stack.xml").name(name);
    var replica = new JGroupsRaftMap(channel);
    try {
      channel.connect("map");
      return replica;
    } catch (Exception rejected) {
      channel.close();
      throw rejected;
    }
  }

  @Override
  public boolean leads() {
    return raft.isLeader();
  }

  @Override
  public Long read(long key) throws Exception {
    return map.get(key);
  }

  @Override
  public void write(long key, long value) throws Exception {
    map.put(key, value);
  }
}
