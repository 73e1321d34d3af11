import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** A JSON API for notes, with a login and a list in pages. The arguments are a host and a port. */
public final class NotesServer {
  record Login(String user, String password) {}

  /** In the log, a note without a title records its deletion. */
  record Note(long id, String title) {}

  private static final Gson JSON = new Gson();
  private static final Path LOG = Path.of("notes");
  private static final String TOKEN = UUID.randomUUID().toString();
  private static final TreeMap<Long, Note> NOTES = new TreeMap<>();
  private static long lastId;

  public static void main(String[] arguments) throws IOException {
    if (Files.exists(LOG)) {
      Files.readAllLines(LOG).forEach(line -> apply(JSON.fromJson(line, Note.class)));
    }
    var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    var http = HttpServer.create(address, 0); // It handles one request at a time.
    http.createContext("/login", NotesServer::login);
    http.createContext("/notes", NotesServer::notes);
    http.start();
  }

  private static void login(HttpExchange exchange) throws IOException {
    if (new Login("ada", "lovelace").equals(body(exchange, Login.class))) {
      respond(exchange, 200, Map.of("token", TOKEN));
    } else {
      respond(exchange, 401, Map.of());
    }
  }

  private static void notes(HttpExchange exchange) throws IOException {
    var uri = exchange.getRequestURI();
    if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      respond(exchange, 401, Map.of());
    } else if (exchange.getRequestMethod().equals("POST")) {
      respond(exchange, 201, store(new Note(lastId + 1, body(exchange, Note.class).title())));
    } else if (exchange.getRequestMethod().equals("DELETE")) {
      long id = Long.parseLong(uri.getPath().substring("/notes/".length()));
      respond(exchange, 200, store(new Note(id, null)));
    } else {
      long after = uri.getQuery() == null ? 0 : Long.parseLong(uri.getQuery().split("=")[1]);
      var page = NOTES.tailMap(after, false).values().stream().limit(200).toList();
      respond(exchange, 200, Map.of("notes", page));
    }
  }

  private static Note store(Note note) {
    try {
      Files.writeString(LOG, JSON.toJson(note) + "\n", CREATE, APPEND, DSYNC);
    } catch (IOException failure) {
      System.err.println("Exiting because a write to the log failed: " + failure);
      Runtime.getRuntime().halt(1);
    }
    apply(note);
    return note;
  }

  private static void apply(Note note) {
    lastId = Math.max(lastId, note.id());
    NOTES.compute(note.id(), (id, old) -> note.title() == null ? null : note);
  }

  private static <T> T body(HttpExchange exchange, Class<T> type) throws IOException {
    return JSON.fromJson(new String(exchange.getRequestBody().readAllBytes()), type);
  }

  private static void respond(HttpExchange exchange, int status, Object body) throws IOException {
    try (exchange) {
      byte[] json = JSON.toJson(body).getBytes();
      exchange.sendResponseHeaders(status, json.length);
      exchange.getResponseBody().write(json);
    }
  }
}
