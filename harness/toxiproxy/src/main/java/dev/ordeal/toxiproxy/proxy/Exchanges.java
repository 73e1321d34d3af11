package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.model.ConnectionFault.Kind;
import dev.ordeal.toxiproxy.proxy.ConnectionFaults.Active;
import java.nio.ByteBuffer;

/**
 * Passes the data of one connection to its links, and loses responses. In any protocol, a response
 * is the first data from the server after data from the client. An interim HTTP response, such as
 * {@code 100 Continue}, does not count, because the request has not arrived yet.
 */
final class Exchanges {
  private final ConnectionFaults faults;
  private final Connection connection;
  private final HttpExchanges http;
  private boolean awaitsResponse;

  Exchanges(ConnectionFaults faults, Connection connection, Link upstream, Link downstream) {
    this.faults = faults;
    this.connection = connection;
    this.http = new HttpExchanges(faults, upstream, downstream);
  }

  boolean awaitsResponse() {
    return awaitsResponse;
  }

  void fromClient(ByteBuffer bytes) {
    awaitsResponse = true;
    Active silence = faults.isEmpty() ? null : faults.awaitingRequest();
    if (silence == null) {
      http.fromClient(bytes);
    } else {
      connection.silence(silence::count, true);
    }
  }

  void fromServer(ByteBuffer bytes) {
    boolean mayLose = awaitsResponse && !faults.isEmpty() && !http.isWithinRequest();
    awaitsResponse = false;
    if (!mayLose || !lose()) {
      http.fromServer(bytes);
    }
  }

  private boolean lose() {
    Active resetting = faults.draw(Kind.LOSE_AND_RESET);
    if (resetting != null) {
      resetting.count();
      connection.reset();
      return true;
    }
    Active silencing = faults.draw(Kind.LOSE_AND_SILENCE);
    if (silencing != null) {
      connection.silence(silencing::count, true);
    }
    return silencing != null;
  }
}
