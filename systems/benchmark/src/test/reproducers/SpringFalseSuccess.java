import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.logging.LogManager;
import org.apache.catalina.startup.Tomcat;
import org.springframework.core.SpringVersion;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

/**
 * Shows that Spring MVC responds with 200 if the connection to the database is reset. The argument
 * is the port of a PostgreSQL server on 127.0.0.1 that trusts the user postgres.
 */
public final class SpringFalseSuccess {
  /** The statement before which the proxy resets the application's connection. */
  private static volatile String resetBefore = "";

  /** The application's latest connection to the proxy, and the thread that reads it. */
  private static volatile Socket connection;

  private static volatile Thread reader;

  @RestController
  public static class Orders {
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;

    Orders(int port) {
      var database = database(port);
      jdbc = new JdbcTemplate(database);
      transaction = new TransactionTemplate(new DataSourceTransactionManager(database));
    }

    @PostMapping("/orders/{id}")
    public String place(@PathVariable("id") int id) {
      if (resetBefore.equals("INSERT")) {
        jdbc.update(
            "insert into orders values (?)",
            statement -> {
              statement.setInt(1, id);
              resetIfBefore("INSERT");
            });
      } else {
        transaction.executeWithoutResult(any -> {
          jdbc.update("insert into orders values (?)", id);
          resetIfBefore("COMMIT");
        });
      }
      return "stored";
    }
  }

  private record Result(int status, String body, int rows) {}

  public static void main(String[] arguments) throws Exception {
    LogManager.getLogManager().reset();
    int port = Integer.parseInt(arguments[0]);
    var direct = new JdbcTemplate(database(port));
    direct.execute("drop table if exists orders; create table orders(id int check (id > 0))");
    Tomcat tomcat = serve(new Orders(proxy(port)));
    try {
      String url = "http://127.0.0.1:" + tomcat.getConnector().getLocalPort() + "/orders/";
      System.out.println("Spring " + SpringVersion.getVersion());
      Result stored = order("control, no fault", url, 1, direct);
      Result rejected = order("control, violated constraint", url, -1, direct);
      if (!stored.equals(new Result(200, "stored", 1)) || rejected.status != 500) {
        throw new IllegalStateException("a control failed");
      }
      boolean isReproduced = false;
      int id = 2;
      for (String statement : new String[] {"INSERT", "COMMIT"}) {
        resetBefore = statement;
        Result result = order("reset before " + statement, url, id++, direct);
        isReproduced |= result.status == 200 && result.rows == 0;
      }
      System.out.println(isReproduced ? "REPRODUCED" : "not reproduced");
    } finally {
      tomcat.stop();
      tomcat.destroy();
    }
  }

  private static Result order(String what, String url, int id, JdbcTemplate direct)
      throws Exception {
    var request = HttpRequest.newBuilder(URI.create(url + id));
    var response =
        HttpClient.newHttpClient()
            .send(
                request.POST(HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.ofString());
    int rows = direct.queryForObject("select count(*) from orders where id = ?", Integer.class, id);
    var result =
        new Result(
            response.statusCode(), response.statusCode() == 200 ? response.body() : "...", rows);
    System.out.println(what + ": " + result);
    return result;
  }

  private static DriverManagerDataSource database(int port) {
    return new DriverManagerDataSource(
        "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres&sslmode=disable");
  }

  private static Tomcat serve(Orders orders) throws Exception {
    var tomcat = new Tomcat();
    tomcat.setBaseDir(Files.createTempDirectory("tomcat").toString());
    tomcat.setPort(0);
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    var beans = new GenericWebApplicationContext();
    beans.registerBean(Orders.class, () -> orders);
    var context = tomcat.addContext("", null);
    Tomcat.addServlet(context, "spring", new DispatcherServlet(beans)).addMapping("/");
    tomcat.start();
    return tomcat;
  }

  private static int proxy(int port) throws IOException {
    var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    background(() -> {
      while (true) {
        Socket client = listener.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
        connection = client;
        reader = background(() -> forward(client, server));
        background(() -> server.getInputStream().transferTo(client.getOutputStream()));
      }
    });
    return listener.getLocalPort();
  }

  private static void forward(Socket client, Socket server) throws IOException {
    try (server) {
      client.getInputStream().transferTo(server.getOutputStream());
    }
  }

  private static void resetIfBefore(String statement) {
    if (statement.equals(resetBefore)) {
      try {
        connection.setSoLinger(true, 0);
        connection.close();
        reader.join();
      } catch (IOException | InterruptedException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  private interface Task {
    void run() throws IOException;
  }

  private static Thread background(Task task) {
    var thread =
        new Thread(() -> {
          try {
            task.run();
          } catch (IOException closed) {
            // The other direction has closed the connection.
          }
        });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
