package dev.ordeal.workloads.internal;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an observer, with their number of columns. That number reveals a wrong query before
 * the first action, when there may be no rows yet. A row of one column is a scalar.
 */
public final class RowList extends AbstractList<@Nullable Object> {
  private final int columns;
  private final List<@Nullable Object> rows = new ArrayList<>();
  private Optional<String> whyUnordered = Optional.empty();
  private Optional<String> whyPartial = Optional.empty();

  /** Creates an empty list. */
  public RowList(int columns) {
    this.columns = columns;
  }

  /** Appends a row, given the value of each column. */
  public void addRow(List<@Nullable Object> cells) {
    rows.add(columns == 1 ? cells.get(0) : cells);
  }

  /** Returns this list with a reason why the order of its rows is not that of their arrival. */
  public RowList unordered(Optional<String> reason) {
    whyUnordered = reason;
    return this;
  }

  /** Returns why the order of the rows is not that of their arrival, if that is so. */
  public Optional<String> whyUnordered() {
    return whyUnordered;
  }

  /** Returns this list with a reason why its source has more rows. */
  public RowList partial(Optional<String> reason) {
    whyPartial = reason;
    return this;
  }

  /** Returns why the source has more rows, if that is known. */
  public Optional<String> whyPartial() {
    return whyPartial;
  }

  /** Returns the rows as a set, which shows that they cannot repeat, unless some are missing. */
  public Collection<?> distinct() {
    return whyPartial.isPresent() ? this : new LinkedHashSet<>(rows);
  }

  /** Returns the number of columns. */
  public int columns() {
    return columns;
  }

  @Override
  public @Nullable Object get(int index) {
    return rows.get(index);
  }

  @Override
  public int size() {
    return rows.size();
  }
}
