package dev.ordeal.benchmark;

import static java.util.stream.Collectors.joining;

import dev.ordeal.benchmark.Subject.Group;
import dev.ordeal.benchmark.Subject.Variant;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Renders the results of one plan as Markdown, with a row for each subject and each group. */
final class Table {
  private Table() {}

  static String of(List<Subject> subjects, List<Result> results) {
    var cases = only(Case.class, subjects);
    var applications = only(Application.class, subjects);
    var tables = new StringJoiner("\n");
    if (!cases.isEmpty()) {
      tables.add(ofCases(cases, results));
    }
    if (!applications.isEmpty()) {
      tables.add(ofApplications(applications, results));
    }
    return tables.toString();
  }

  private static <T> List<T> only(Class<T> type, List<Subject> subjects) {
    return subjects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns a row for each application, with the details of its first run as written. */
  private static String ofApplications(List<Application> applications, List<Result> all) {
    var text = new StringBuilder();
    text.append("| application | lines | result | experiments | time | findings | accepted |\n");
    text.append("|---|---|---|---|---|---|---|\n");
    for (Application application : applications) {
      var results = all.stream().filter(run -> application.name.equals(run.key().name())).toList();
      var first = runsOf(Variant.WRITTEN, results).stream().findFirst();
      text.append(
          "| %s | %s | %s | %s |\n"
              .formatted(
                  application.name,
                  application.lines(),
                  first.map(Table::details).orElse("- | - | - | -"),
                  outcomes(runsOf(Variant.ACCEPTED, results))));
    }
    return text.toString();
  }

  private static String details(Result run) {
    return String.join(
        " | ", run.outcome(), run.experiments(), Math.round(run.seconds()) + " s", run.codes());
  }

  private static String ofCases(List<Case> cases, List<Result> results) {
    var text = new StringBuilder();
    text.append("| case | found | invalid for another cause | median | control | current |\n");
    text.append("|---|---|---|---|---|---|\n");
    for (Group group : Group.values()) {
      var names = cases.stream().filter(bug -> bug.group == group).map(bug -> bug.name).toList();
      for (String name : names) {
        text.append(row(name, List.of(name), results));
      }
      if (!names.isEmpty()) {
        text.append(row("**all " + group + " cases**", names, results));
      }
    }
    return text.toString();
  }

  private static String row(String title, List<String> names, List<Result> all) {
    var results = all.stream().filter(run -> names.contains(run.key().name())).toList();
    var buggy = runsOf(Variant.BUGGY, results);
    double[] times =
        buggy.stream().filter(Result::causeMatches).mapToDouble(Result::seconds).sorted().toArray();
    int found = times.length;
    return String.format(
        Locale.ROOT,
        "| %s | %s | %d | %s | %s | %s |\n",
        title,
        buggy.isEmpty() ? "-" : found + " of " + buggy.size() + percent(found, buggy.size()),
        buggy.stream().filter(Result::isInvalid).count() - found,
        found == 0 ? "-" : Math.round((times[(found - 1) / 2] + times[found / 2]) / 2) + " s",
        outcomes(runsOf(Variant.CONTROL, results)),
        outcomes(runsOf(Variant.CURRENT, results)));
  }

  private static String percent(int part, int whole) {
    return " (" + 100 * part / whole + " %)";
  }

  private static List<Result> runsOf(Variant variant, List<Result> results) {
    return results.stream().filter(run -> run.key().variant().equals("" + variant)).toList();
  }

  private static String outcomes(List<Result> runs) {
    var words = runs.stream().map(Result::outcome).sorted().toList();
    return words.isEmpty()
        ? "-"
        : words.stream()
            .distinct()
            .map(word -> words.stream().filter(word::equals).count() + " " + word)
            .collect(joining(", "));
  }
}
