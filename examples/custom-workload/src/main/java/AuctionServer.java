import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An auction. POST /bids/AMOUNT returns whether the bid is the highest so far, and the name of its
 * receipt. GET /bids returns the highest bid. The arguments are a host and a port.
 */
public final class AuctionServer {
  private static final Path LOG = Path.of("bids");

  /** The bug: a restart forgets all bids. */
  private static final boolean FORGETFUL = Boolean.parseBoolean(System.getenv("FORGETFUL"));

  private static long highest;
  private static long receipts;

  public static void main(String[] arguments) throws IOException {
    if (Files.exists(LOG) && !FORGETFUL) {
      Files.readAllLines(LOG).forEach(amount -> bid(Long.parseLong(amount)));
    }
    var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    var http = HttpServer.create(address, 0); // It handles one request at a time.
    http.createContext("/bids", AuctionServer::serve);
    http.start();
  }

  private static void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String response = "" + highest;
      if (exchange.getRequestMethod().equals("POST")) {
        long amount = Long.parseLong(exchange.getRequestURI().getPath().split("/")[2]);
        Files.writeString(LOG, amount + "\n", CREATE, APPEND, DSYNC);
        response = bid(amount);
      }
      exchange.sendResponseHeaders(200, response.length());
      exchange.getResponseBody().write(response.getBytes());
    }
  }

  private static String bid(long amount) {
    boolean leads = amount > highest;
    highest = Math.max(highest, amount);
    return "{\"leads\": " + leads + ", \"receipt\": \"R" + ++receipts + "\"}";
  }
}
