package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.toxic.End;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An outlet whose data passes through a filter.
 *
 * @param filter returns what to forward in place of some bytes, or null to forward these bytes
 */
record FilteredOutlet(Outlet next, Function<ByteBuffer, @Nullable ByteBuffer> filter)
    implements Outlet {
  @Override
  public void send(ByteBuffer piece) {
    ByteBuffer edited = filter.apply(piece);
    next.send(edited == null ? piece : edited);
  }

  @Override
  public void take(ByteBuffer read) {
    ByteBuffer edited = filter.apply(read);
    if (edited == null) {
      next.take(read);
    } else {
      next.send(edited);
    }
  }

  @Override
  public boolean hasRoom() {
    return next.hasRoom();
  }

  @Override
  public void endInput(End how) {
    next.endInput(how);
  }
}
