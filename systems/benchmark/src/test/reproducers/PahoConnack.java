import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.eclipse.paho.client.mqttv3.MqttAsyncClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

/**
 * Shows that Paho stops reconnecting if a new connection gets no CONNACK. The program is its own
 * broker, which only accepts connections.
 */
public class PahoConnack {
  private static final byte[] CONNACK = {0x20, 2, 0, 0};

  /** Ten times the client's connection timeout and keep-alive interval. */
  private static final int WAIT_MILLIS = 20_000;

  public static void main(String[] arguments) throws Exception {
    boolean control = triesAgain(true);
    System.out.println("control, the second connection is closed: tries again " + control);
    boolean seen = triesAgain(false);
    System.out.println("the second connection stays silent:       tries again " + seen);
    if (!control) {
      throw new IllegalStateException("the control failed");
    }
    System.out.println(seen ? "not reproduced" : "REPRODUCED");
    // The client's threads keep running.
    System.exit(0);
  }

  /** Accepts the client, closes its connection, and returns whether a third attempt follows. */
  private static boolean triesAgain(boolean closesSecond) throws IOException, MqttException {
    try (var broker = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      broker.setSoTimeout(WAIT_MILLIS);
      String address = "tcp://127.0.0.1:" + broker.getLocalPort();
      var options = new MqttConnectOptions();
      options.setMqttVersion(MqttConnectOptions.MQTT_VERSION_3_1_1);
      options.setAutomaticReconnect(true);
      options.setMaxReconnectDelay(1000);
      options.setKeepAliveInterval(2);
      options.setConnectionTimeout(2);
      var connected = new MqttAsyncClient(address, "app", new MemoryPersistence()).connect(options);
      try (Socket first = accept(broker)) {
        first.getOutputStream().write(CONNACK);
        connected.waitForCompletion();
      }
      try (Socket second = accept(broker)) {
        if (closesSecond) {
          second.shutdownOutput();
        }
        try {
          broker.accept().close();
          return true;
        } catch (SocketTimeoutException none) {
          return false;
        }
      }
    }
  }

  /** Returns the next connection, after its CONNECT packet. */
  private static Socket accept(ServerSocket broker) throws IOException {
    Socket client = broker.accept();
    client.getInputStream().skipNBytes(client.getInputStream().readNBytes(2)[1]);
    return client;
  }
}
