package dev.ordeal.results.cli;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a time since the start of a run, as histories and verdicts print it, into nanoseconds. */
final class TimeConverter implements ITypeConverter<Long> {
  private static final Pattern TIME = Pattern.compile("(\\d{1,8}(?:\\.\\d{1,9})?) ?(ms|s|m)");

  @Override
  public Long convert(String text) {
    var time = TIME.matcher(text.equals("0") ? "0s" : text.strip());
    if (!time.matches()) {
      throw new TypeConversionException(
          "\"" + text + "\" is not a time since the start of the run, such as 500ms, 1.5s or 2m");
    }
    long unit = new DurationConverter().convert("1" + time.group(2)).toNanos();
    return new BigDecimal(time.group(1)).multiply(BigDecimal.valueOf(unit)).longValue();
  }
}
