package dev.ordeal.harness.internal.agent;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.function.LongSupplier;
import org.h2.tools.Server;

/**
 * The node on which the agent is tested. Its arguments are its data folder and its address. It
 * reads one command from each connection, and responds with one line.
 */
@SuppressWarnings({
  "CatchAndPrintStackTrace",
  "JavaTimeDefaultTimeZone",
  "JavaUtilDate"
}) // It calls every clock of the JDK.
final class AgentNode {
  static final String READY = "the node listens";

  private static final String EMBEDDED = "jdbc:h2:mem:test;DB_CLOSE_DELAY=-1";

  private final Path data;
  private String remote = "";

  private AgentNode(Path data) {
    this.data = data;
  }

  public static void main(String[] arguments) throws IOException {
    var node = new AgentNode(Path.of(arguments[0]));
    node.create("started");
    String[] address = arguments[1].split(":");
    try (var server =
        new ServerSocket(Integer.parseInt(address[1]), 50, InetAddress.getByName(address[0]))) {
      System.out.println(READY);
      while (true) {
        Socket client = server.accept();
        new Thread(() -> node.serve(client)).start();
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      var in = new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8);
      String line = new BufferedReader(in).readLine();
      if (line != null) {
        client.getOutputStream().write(respond(line).getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException failure) {
      failure.printStackTrace();
    }
  }

  private String respond(String line) {
    try {
      return obey(line.split(" "));
    } catch (Exception | LinkageError failure) {
      return failure.toString();
    }
  }

  private String obey(String[] command) throws Exception {
    return switch (command[0]) {
      case "run" -> {
        var call = SampleCall.valueOf(command[1]);
        yield new Fixture(data, call.isOfJdbc() ? url(command[2]) : "").run(call);
      }
      case "rows" -> rows();
      case "race" -> race();
      case "buffered" -> buffered();
      case "clocks" -> clocks();
      case "agent" -> agentFolder();
      case "future" -> loadClassOfTheFuture();
      case "loaded" -> Long.toString(twice(21));
      case "unloaded" -> Unloaded.greet();
      default -> throw new IllegalArgumentException(command[0]);
    };
  }

  private synchronized String url(String mode) throws SQLException {
    if (remote.isEmpty()) {
      System.setProperty("h2.bindAddress", "127.0.0.1");
      try (var connection = DriverManager.getConnection(EMBEDDED)) {
        connection.createStatement().execute("create table t (n int)");
      }
      int port = Server.createTcpServer("-tcpPort", "0").start().getPort();
      remote = "jdbc:h2:tcp://127.0.0.1:" + port + "/mem:test";
    }
    return mode.equals("remote") ? remote : EMBEDDED;
  }

  private String rows() throws SQLException {
    try (var connection = DriverManager.getConnection(url("embedded"))) {
      var rows = connection.createStatement().executeQuery("select count(*) from t");
      rows.next();
      return rows.getString(1);
    }
  }

  /** Creates two files in two threads, each after the previous thread has ended or is waiting. */
  private String race() throws InterruptedException {
    var threads = new Thread[] {new Thread(this::first), new Thread(() -> create("second"))};
    for (Thread thread : threads) {
      thread.start();
      while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
        Thread.sleep(1);
      }
    }
    System.out.println("the second thread is " + threads[1].getState());
    for (Thread thread : threads) {
      thread.join();
    }
    return "done";
  }

  private void first() {
    create("first");
  }

  private void create(String name) {
    try {
      Files.write(data.resolve(name), new byte[1]);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private String buffered() throws IOException {
    try (var out = new BufferedOutputStream(Files.newOutputStream(data.resolve("buffered")), 1)) {
      out.write(1);
      out.write(2);
    }
    return "done";
  }

  /** Loads a class whose version is too new for the agent, and for this JVM. */
  private static String loadClassOfTheFuture() {
    byte[] header = {(byte) 0xca, (byte) 0xfe, (byte) 0xba, (byte) 0xbe, 0, 0, 1, 0, 0, 1};
    try {
      return new ClassLoader() {
        String define() {
          return defineClass("Future", header, 0, header.length).getName();
        }
      }.define();
    } catch (ClassFormatError rejected) {
      return "rejected";
    }
  }

  private static String agentFolder() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.contains("premain.jar"))
        .map(option -> option.substring(option.indexOf('=') + 1))
        .findAny()
        .orElseThrow();
  }

  private static long twice(long number) {
    return 2 * number;
  }

  /** Returns the time in milliseconds, as each API reports it. */
  private static String clocks() {
    LongSupplier reference = System::currentTimeMillis;
    var times = new LinkedHashMap<String, Long>();
    times.put("nanoTime", System.nanoTime() / 1_000_000);
    times.put("currentTimeMillis", System.currentTimeMillis());
    times.put("reference", reference.getAsLong());
    times.put("Instant", Instant.now().toEpochMilli());
    times.put("InstantSource", InstantSource.system().millis());
    times.put("Clock.millis", Clock.systemUTC().millis());
    times.put("Clock.instant", Clock.systemUTC().instant().toEpochMilli());
    times.put("ZonedDateTime", ZonedDateTime.now().toInstant().toEpochMilli());
    times.put("Date", new Date().getTime());
    times.put("Calendar", Calendar.getInstance().getTimeInMillis());
    times.put("GregorianCalendar", new GregorianCalendar().getTimeInMillis());
    // The compiler replaces the native methods in a hot loop.
    long least = Long.MAX_VALUE;
    long most = Long.MIN_VALUE;
    for (int round = 0; round < 100_000; round++) {
      long time = round % 2 == 0 ? System.currentTimeMillis() : Instant.now().toEpochMilli();
      least = Math.min(least, time);
      most = Math.max(most, time);
    }
    times.put("least", least);
    times.put("most", most);
    return times.toString().replaceAll("[{} ]", "");
  }

  /** Is loaded only by its command. */
  private static final class Unloaded {
    static String greet() {
      return "hello";
    }
  }
}
