const MOST_ROWS = 300;

/**
 * Converts a query to a predicate. An operation must match every word of the query.
 * @param {string} query
 * @returns {(op: Operation) => boolean}
 */
function asks(query) {
  const words = query.trim().split(/\s+/).filter((word) => word);
  const tests = words.map((word) => {
    const [name, ...rest] = word.split(':');
    const value = rest.join(':');
    /** @type {Record<string, (op: Operation) => boolean>} */
    const filters = {
      'key': (op) => op.keys.includes(value),
      'client': (op) => String(op.process) === value.replace(/^p/, ''),
      'f': (op) => op.f === value,
      'end': (op) => op.how === value,
      'node': (op) => nodeOf(op.process) === value,
    };
    const text = word.toLowerCase();
    return value && Object.hasOwn(filters, name)
      ? filters[name]
      : (/** @type {Operation} */ op) => (op.f + ' ' + op.input + ' ' + op.output).toLowerCase().includes(text);
  });
  return (op) => tests.every((test) => test(op));
}

/** @param {string} query */
function ask(query) {
  /** @type {HTMLInputElement} */ (byId('query')).value = query;
  list();
}

/**
 * Returns the key that a query filters by, or an empty string.
 * @param {string} query
 */
function keyIn(query) {
  const word = query.split(/\s+/).find((one) => one.startsWith('key:') && one.length > 4);
  return word ? word.slice(4) : '';
}

/** Lists the matching operations from the visible range on; those of one key in order of effect. */
function list() {
  const query = /** @type {HTMLInputElement} */ (byId('query')).value;
  const key = keyIn(query);
  const fitting = operations.filter(asks(query));
  if (key) fitting.sort((a, b) => a.turn - b.turn);
  const from = fitting.findIndex((op) => op.end >= view.from);
  const chosen = fitting.findIndex((op) => op.n === view.selected);
  const start = Math.max(0, chosen >= 0 ? chosen - 20 : from);
  const shown = fitting.slice(start, start + MOST_ROWS);
  const isHeld = shown.some((op) => heldIn(op, key));
  byId('found').textContent = fitting.length + ' of ' + run.operations + ' operations'
    + (operations.length < run.operations ? ' (' + operations.length + ' are included in this report)' : '');
  byId('reckoned').textContent = key && isHeld
    ? 'Sorted by when they took effect, as inferred from their results. ✗ marks a result that is inconsistent with this order.' : '';
  const heads = ['start', 'latency', 'client', 'request', 'result', ...(isHeld ? ['value after'] : [])];
  const isFocused = byId('operations').contains(document.activeElement);
  byId('operations').replaceChildren(
    html('tr', {}, ...heads.map((name) => html('th', {scope: 'col'}, name))),
    ...shown.map((op) => rowOf(op, isHeld ? [heldIn(op, key) || (op.how === 'ok' ? 'unknown' : '')] : [])));
  const rows = byId('operations').querySelectorAll('tr[tabindex]');
  const current = /** @type {HTMLElement | null} */ (byId('operations').querySelector('[aria-selected="true"]') ?? rows[0]);
  if (!current) return;
  current.setAttribute('tabindex', '0');
  const box = parentOf('operations');
  const below = current.offsetTop - box.scrollTop;
  if (below < 0 || below + current.offsetHeight > box.clientHeight) box.scrollTop = current.offsetTop - box.clientHeight / 2;
  if (isFocused) current.focus();
}

/**
 * Returns the value of a key, or of the only object, after an operation.
 * @param {Operation} op
 * @param {string} key
 */
function heldIn(op, key) {
  const held = op.held[key ? op.keys.indexOf(key) : op.keys.length ? -1 : 0] ?? '';
  return held && !op.fits ? '✗ ' + held : held;
}

/**
 * @param {Operation} op
 * @param {string[]} more
 */
function rowOf(op, more) {
  const row = html('tr', {tabindex: -1, 'aria-selected': op.n === view.selected},
    html('td', {}, seconds(op.begin)),
    html('td', {}, took(op.end - op.begin)),
    html('td', {}, 'p' + op.process),
    html('td', {}, (op.f + ' ' + op.input).trim()),
    html('td', {}, op.how === 'ok' ? op.output || 'ok' : op.how + (op.output ? ': ' + op.output : '')),
    ...more.map((text) => html('td', {}, text)));
  on(row, 'click', () => select(op.n));
  on(row, 'keydown', (event) => {
    if (event.key === 'Enter') select(op.n);
    const next = event.key === 'ArrowDown' ? row.nextElementSibling : event.key === 'ArrowUp' ? row.previousElementSibling : null;
    if (next && next.hasAttribute('tabindex')) {
      event.preventDefault();
      /** @type {HTMLElement} */ (next).focus();
    }
  });
  return row;
}

/** Shows the selected operation with the faults and the log lines at that time. */
function detail() {
  const op = operations[view.selected];
  if (!op) {
    byId('detail').replaceChildren(html('p', {}, 'Select an operation to see the node logs at that time.'));
    return;
  }
  const end = Math.min(op.end, run.end);
  /**
   * @param {string} text
   * @param {string} query
   */
  const asked = (text, query) => {
    const button = html('button', {type: 'button'}, text);
    on(button, 'click', () => ask(query));
    return button;
  };
  byId('detail').replaceChildren(
    html('h3', {}, words(op)),
    html('p', {}, `${who(op.process)}, ${seconds(op.begin)}, ${took(op.end - op.begin)}`),
    html('p', {}, asked('filter by this client', 'client:' + op.process), ' ',
      ...op.keys.flatMap((key) => [asked('filter by key ' + key, 'key:' + key), ' '])),
    ...faultsThen(op.begin, end),
    ...linesThen(op.begin - NEAR, end + NEAR));
}

/**
 * @param {number} from
 * @param {number} to
 */
function faultsThen(from, to) {
  return run.faults
    .filter((fault) => fault.from <= to && (fault.to ?? Infinity) >= from)
    .map((fault) => html('p', {}, 'fault: ' + fault.f + ' ' + fault.text + ', ' + seconds(fault.from)
      + (fault.to === null ? ' onwards' : ' to ' + seconds(fault.to))));
}

/**
 * Returns the log lines of all nodes in a time range, sorted by time.
 * @param {number} from
 * @param {number} to
 */
function linesIn(from, to) {
  return Object.keys(run.logs)
    .flatMap((node) => run.logs[node].map(([time, text]) => ({node, time, text})))
    .filter((line) => line.time >= from && line.time <= to)
    .sort((a, b) => a.time - b.time);
}

/**
 * @param {number} from
 * @param {number} to
 */
function linesThen(from, to) {
  const lines = linesIn(from, to).slice(0, MOST_ROWS);
  return lines.length
    ? lines.map((line) => html('p', {}, `${seconds(line.time)} ${line.node} ${line.text}`))
    : [html('p', {}, 'No node logged anything within 0.1 s of this operation.')];
}
