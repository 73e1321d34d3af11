package dev.ordeal.results.run.internal;

import dev.ordeal.history.internal.fields.PlainFields;
import dev.ordeal.results.run.Figure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts node metrics to and from plain JSON data. */
final class MetricJson {
  private static final String FIELD = "figures";

  private MetricJson() {}

  static Map<String, @Nullable Object> plain(Figure metric) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("name", metric.name());
    json.put("whole", metric.whole());
    json.put("times", metric.times());
    json.put("least", metric.least());
    json.put("mean", metric.mean());
    json.put("greatest", metric.greatest());
    return json;
  }

  /** Reads the node metrics of a conclusion. Older conclusions have none. */
  static List<Figure> metrics(PlainFields conclusion) {
    return conclusion.plain(FIELD) == null
        ? List.of()
        : conclusion.objects(FIELD, MetricJson::metric);
  }

  private static Figure metric(PlainFields fields) {
    return new Figure(
        fields.text("name"),
        fields.text("whole"),
        fields.number("times"),
        fields.decimal("least"),
        fields.decimal("mean"),
        fields.decimal("greatest"));
  }
}
