package dev.ordeal.workloads.internal;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an observer, with their number of columns. That number reveals a wrong query before
 * the first action, when there may be no rows yet. A row of one column is a scalar.
 */
public final class RowList extends AbstractList<@Nullable Object> {
  private final int columns;
  private final List<@Nullable Object> rows = new ArrayList<>();

  /** Creates an empty list. */
  public RowList(int columns) {
    this.columns = columns;
  }

  /** Appends a row, given the value of each column. */
  public void addRow(List<@Nullable Object> cells) {
    rows.add(columns == 1 ? cells.get(0) : cells);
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
