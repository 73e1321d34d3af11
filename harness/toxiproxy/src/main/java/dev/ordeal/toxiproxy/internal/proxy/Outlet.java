package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.toxic.End;
import java.nio.ByteBuffer;

/** Takes the data for one side of a connection: a {@link Link}, or the encryption before it. */
interface Outlet {
  /** Forwards a copy of the bytes, unless the input has ended. */
  void send(ByteBuffer piece);

  /** Forwards all that was just read, without a copy if possible. */
  default void take(ByteBuffer read) {
    send(read);
  }

  /** Returns whether more data can be buffered. */
  boolean hasRoom();

  /** Marks the end of the input. Buffered data is still delivered. */
  void endInput(End how);
}
