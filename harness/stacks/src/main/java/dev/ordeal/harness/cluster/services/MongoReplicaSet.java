package dev.ordeal.harness.cluster.services;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.internal.nodes.ReadyQuestion;
import dev.ordeal.harness.internal.services.LaunchSteps;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Runs MongoDB as a replica set of one member, whose default write concern waits for the journal. A
 * standalone server loses acknowledged writes in a crash, and has no transactions. Drivers connect
 * to the member's name, which is therefore its advertised address.
 *
 * <p>Strings hold BSON with one byte per character.
 */
final class MongoReplicaSet implements LaunchSteps {
  static final String SETTINGS_FILE = "mongod.conf";

  /** An argument can override a setting in a file, but not another argument. */
  static final String SETTINGS =
      """
      storage:
        wiredTiger:
          engineConfig:
            cacheSizeGB: 0.25
      setParameter:
        diagnosticDataCollectionEnabled: false
        shutdownTimeoutMillisForSignaledShutdown: 100
      """;

  private static final String NAME = "rs0";
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int OP_MSG = 2013;
  private static final char STRING = 2;
  private static final char DOCUMENT = 3;
  private static final char ARRAY = 4;
  private static final char BOOLEAN = 8;
  private static final char INT32 = 16;
  private static final Pattern ERROR = Pattern.compile("(?s)\\x02errmsg\\x00.{4}([^\\x00]*)");

  /** The advertised addresses by listen address, which differs between copies of a stack. */
  private final Map<HostPort, String> advertised = new ConcurrentHashMap<>();

  List<String> command(NodePlace place) {
    advertised.put(place.listen(), place.fill("${advertised.address}"));
    String program = InstalledPrograms.local().mongodb().toString();
    return List.of(program, "--config", SETTINGS_FILE, "--replSet", NAME, "--nounixsocket");
  }

  @Override
  public List<String> prepare(
      Path data, List<String> command, Map<String, String> environment, Initializer initializer) {
    return command;
  }

  @Override
  public boolean isReady(Node node) {
    var address = node.direct(node.name());
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String hello = run(socket, field(INT32, "hello", int32(1)));
      if (hello.contains(field(BOOLEAN, "isWritablePrimary", "\1"))) {
        return true;
      }
      String response =
          hello.contains(text("setName", NAME)) ? hello : run(socket, initiate(address));
      var error = ERROR.matcher(response);
      throw new ReadyQuestion.NotYet(
          "MongoDB is not primary yet" + (error.find() ? ": " + error.group(1) : ""));
    } catch (IOException failure) {
      throw new ReadyQuestion.NotYet("it does not respond to a MongoDB request (" + failure + ")");
    }
  }

  private String initiate(HostPort address) {
    String host = text("host", Objects.requireNonNull(advertised.get(address)));
    String member = field(DOCUMENT, "0", document(field(INT32, "_id", int32(0)) + host));
    String members = field(ARRAY, "members", document(member));
    return field(DOCUMENT, "replSetInitiate", document(text("_id", NAME) + members));
  }

  private static String run(Socket socket, String command) throws IOException {
    String header = int32(1) + int32(0) + int32(OP_MSG);
    String flagsAndSectionKind = int32(0) + "\0";
    String message = sized(header + flagsAndSectionKind + document(command + text("$db", "admin")));
    socket.getOutputStream().write(message.getBytes(ISO_8859_1));
    var in = new DataInputStream(socket.getInputStream());
    return new String(
        in.readNBytes(Integer.reverseBytes(in.readInt()) - Integer.BYTES), ISO_8859_1);
  }

  private static String text(String name, String value) {
    return field(STRING, name, int32(value.length() + 1) + value + "\0");
  }

  private static String field(char type, String name, String value) {
    return type + name + "\0" + value;
  }

  private static String document(String fields) {
    return sized(fields + "\0");
  }

  private static String sized(String bytes) {
    return int32(Integer.BYTES + bytes.length()) + bytes;
  }

  private static String int32(int value) {
    var bytes = ByteBuffer.allocate(Integer.BYTES).putInt(Integer.reverseBytes(value));
    return new String(bytes.array(), ISO_8859_1);
  }
}
