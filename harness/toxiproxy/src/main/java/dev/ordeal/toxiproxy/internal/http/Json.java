package dev.ordeal.toxiproxy.internal.http;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import dev.ordeal.toxiproxy.internal.model.ProxySpec;
import dev.ordeal.toxiproxy.model.Fields;
import dev.ordeal.toxiproxy.model.ProxyView;
import dev.ordeal.toxiproxy.model.Refusal;
import dev.ordeal.toxiproxy.model.ToxicSpec;
import dev.ordeal.toxiproxy.model.ToxicView;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Decodes the JSON requests of the API and encodes its responses. */
final class Json {
  private static final Logger LOG = System.getLogger(Json.class.getName());

  /** Used instead of JsonParser, which would make the reader lenient. */
  private static final TypeAdapter<JsonElement> ANY = new Gson().getAdapter(JsonElement.class);

  /**
   * Includes Logger, which Toxiproxy returns with each proxy and so appears in saved
   * configurations.
   */
  private static final List<String> PROXY_FIELDS =
      List.of("name", "listen", "upstream", "enabled", "toxics", "Logger");

  private static final List<String> TOXIC_FIELDS =
      List.of("name", "type", "stream", "toxicity", "attributes");

  private Json() {}

  /** Decodes a request to create a proxy, including its toxics. */
  static ProxySpec newProxy(byte[] body) {
    return newProxy(Fields.of("the body", firstValue(body)));
  }

  /**
   * Decodes a request to update a proxy. Toxics are ignored: to enable a proxy, for example,
   * clients send it back as they last saw it, which would restore toxics that have since been
   * removed.
   */
  static ProxySpec proxy(byte[] body) {
    return proxy(Fields.of("the body", firstValue(body)), List.of());
  }

  static List<ProxySpec> proxies(byte[] body) {
    JsonElement value = firstValue(body);
    List<ProxySpec> specs = new ArrayList<>();
    if (value.isJsonNull()) {
      return specs;
    }
    if (!value.isJsonArray()) {
      throw Refusal.badBody("the body must be an array of proxies");
    }
    for (JsonElement entry : value.getAsJsonArray()) {
      specs.add(newProxy(Fields.of("a proxy", entry)));
    }
    return specs;
  }

  private static ProxySpec newProxy(Fields fields) {
    var toxics = new ArrayList<ToxicSpec>();
    for (Fields toxic : fields.objects("toxics").orElse(List.of())) {
      toxic.allowOnly("a toxic", TOXIC_FIELDS);
      toxics.add(toxic(toxic));
    }
    List<String> unread = fields.others(PROXY_FIELDS);
    if (!unread.isEmpty()) {
      LOG.log(Level.WARNING, "ignoring unknown proxy fields: {0}", String.join(", ", unread));
    }
    return proxy(fields, toxics);
  }

  private static ProxySpec proxy(Fields fields, List<ToxicSpec> toxics) {
    return new ProxySpec(
        fields.text("name").orElse(""),
        fields.text("listen"),
        fields.text("upstream"),
        fields.flag("enabled"),
        toxics);
  }

  static ToxicSpec toxic(byte[] body) {
    return toxic(Fields.of("the body", firstValue(body)));
  }

  static ToxicSpec toxic(Fields fields) {
    return new ToxicSpec(
        fields.text("name"),
        fields.text("type"),
        fields.text("stream"),
        fields.fraction("toxicity").map(Double::floatValue),
        fields.object("attributes"));
  }

  /** Parses the first JSON value and ignores the rest of the body, as Go's decoder does. */
  static JsonElement firstValue(byte[] body) {
    String text = new String(body, StandardCharsets.UTF_8);
    if (text.isBlank()) {
      throw Refusal.badBody("EOF");
    }
    try {
      return ANY.read(new JsonReader(new StringReader(text)));
    } catch (EOFException e) {
      throw Refusal.badBody("unexpected EOF");
    } catch (IOException | IllegalStateException | NumberFormatException e) {
      throw Refusal.badBody(String.valueOf(e.getMessage()));
    }
  }

  static JsonObject encode(List<ProxyView> proxies) {
    JsonObject object = new JsonObject();
    proxies.forEach(proxy -> object.add(proxy.name(), encode(proxy)));
    return object;
  }

  /** Encodes an empty list as null, as Go encodes a nil slice. */
  static JsonElement encodeDone(List<ProxyView> proxies) {
    if (proxies.isEmpty()) {
      return JsonNull.INSTANCE;
    }
    JsonArray array = new JsonArray();
    proxies.forEach(proxy -> array.add(encode(proxy)));
    return array;
  }

  static JsonObject encode(ProxyView proxy) {
    JsonObject object = new JsonObject();
    object.addProperty("name", proxy.name());
    object.addProperty("listen", proxy.listen());
    object.addProperty("upstream", proxy.upstream());
    object.addProperty("enabled", proxy.enabled());
    object.add("toxics", encodeToxics(proxy.toxics()));
    return object;
  }

  static JsonArray encodeToxics(List<ToxicView> toxics) {
    JsonArray array = new JsonArray();
    toxics.forEach(toxic -> array.add(encode(toxic)));
    return array;
  }

  static JsonObject encode(ToxicView toxic) {
    JsonObject attributes = new JsonObject();
    toxic.attributes().forEach(attributes::addProperty);
    JsonObject object = new JsonObject();
    object.add("attributes", attributes);
    object.addProperty("name", toxic.name());
    object.addProperty("type", toxic.type());
    object.addProperty("stream", toxic.stream());
    object.addProperty("toxicity", shortest(toxic.toxicity()));
    return object;
  }

  /** Returns a whole number without a fraction (1, not 1.0), as Go prints it. */
  private static Number shortest(float toxicity) {
    if (toxicity == Math.rint(toxicity)) {
      return (long) toxicity;
    }
    return toxicity;
  }
}
