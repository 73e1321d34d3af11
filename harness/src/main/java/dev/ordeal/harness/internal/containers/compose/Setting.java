package dev.ordeal.harness.internal.containers.compose;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * A value in the output of {@code docker compose config}, which may be absent.
 *
 * @param path its keys, such as {@code services.db.ports}
 */
record Setting(String path, JsonElement value) {
  boolean isPresent() {
    return !value.isJsonNull();
  }

  Setting get(String key) {
    var child = value.isJsonObject() ? value.getAsJsonObject().get(key) : null;
    return new Setting(
        path.isEmpty() ? key : path + "." + key, child == null ? JsonNull.INSTANCE : child);
  }

  /** Returns the keys of a mapping, including those without a value. */
  List<String> keys() {
    return value.isJsonObject() ? List.copyOf(value.getAsJsonObject().keySet()) : List.of();
  }

  List<Setting> items() {
    return value.isJsonArray()
        ? StreamSupport.stream(value.getAsJsonArray().spliterator(), false)
            .map(item -> new Setting(path, item))
            .toList()
        : List.of();
  }

  /** Returns a scalar. Compose doubles each dollar sign in its output. */
  Optional<String> text() {
    return value.isJsonPrimitive()
        ? Optional.of(value.getAsString().replace("$$", "$"))
        : Optional.empty();
  }

  List<String> texts() {
    return items().stream().flatMap(item -> item.text().stream()).toList();
  }

  boolean is(String text) {
    return text().equals(Optional.of(text));
  }

  /** Returns the paths of the keys that have a value, except the given ones and extensions. */
  List<String> except(Set<String> known) {
    return keys().stream()
        .filter(key -> !known.contains(key) && !key.startsWith("x-"))
        .map(this::get)
        .filter(child -> child.isPresent() && !child.value().equals(new JsonObject()))
        .map(Setting::path)
        .toList();
  }
}
