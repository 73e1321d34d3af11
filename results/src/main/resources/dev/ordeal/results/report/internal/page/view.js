/** The time range that the timeline and the plots show, and the selected operation. */
const view = {
  from: 0,
  to: Math.max(run.end, 1),
  selected: -1,
  /** @type {(() => void)[]} */
  watchers: [],
};

/** The shortest visible time range, in microseconds. */
const SHORTEST = 20;

/** Notifies all watchers once, in the next animation frame. */
const redraw = (() => {
  let due = false;
  return () => {
    if (due) return;
    due = true;
    requestAnimationFrame(() => {
      due = false;
      view.watchers.forEach((watcher) => watcher());
    });
  };
})();

/**
 * Shows a time range, clamped to the duration of the run.
 * @param {number} from
 * @param {number} to
 */
function show(from, to) {
  const all = Math.max(run.end, 1);
  const length = Math.min(all, Math.max(SHORTEST, to - from));
  view.from = Math.min(Math.max(0, from), all - length);
  view.to = view.from + length;
  remember();
  redraw();
}

/**
 * Scales the visible time range by a factor, keeping one moment at the same position.
 * @param {number} factor
 * @param {number} moment
 */
function zoom(factor, moment) {
  show(moment - (moment - view.from) * factor, moment + (view.to - moment) * factor);
}

/** @param {number} n */
function select(n) {
  view.selected = n;
  const op = operations[n];
  if (op && (op.begin > view.to || Math.min(op.end, run.end) < view.from)) {
    const half = (view.to - view.from) / 2;
    show(op.begin - half, op.begin + half);
  }
  remember();
  redraw();
}

/** Stores the view in the URL fragment, so that a link opens the same view. */
function remember() {
  const op = operations[view.selected];
  const parts = ['from=' + Math.round(view.from), 'to=' + Math.round(view.to)];
  if (op) parts.push('op=' + op.at);
  try {
    history.replaceState(null, '', '#' + parts.join('&'));
  } catch {
    // Some browsers forbid this for file URLs. The report works without it.
  }
}

/**
 * Returns the position of the operation at which to start reading an anomaly, or -1.
 * @param {Anomaly} anomaly
 * @returns {number}
 */
function focusOf(anomaly) {
  if (anomaly.origin) return anomaly.origin.at;
  const violating = anomaly.bars.filter((bar) => bar.breaks).pop();
  return violating ? violating.at : -1;
}

/** Restores the view from the URL fragment. By default, selects the focus of the first anomaly. */
function recall() {
  const asked = new URLSearchParams(location.hash.slice(1));
  const at = Number(asked.get('op') ?? (run.anomalies.length ? focusOf(run.anomalies[0]) : -1));
  view.selected = operations.findIndex((op) => op.at === at);
  const from = Number(asked.get('from'));
  const to = Number(asked.get('to'));
  if (to > from && from >= 0) show(from, to);
}
