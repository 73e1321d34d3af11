const AXIS = 22;
const NODE_ROW = 18;
const WRITES_ROW = 56;

const canvas = /** @type {HTMLCanvasElement} */ (byId('timeline'));
const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));

/** The position of the pointer, at which the crosshair is drawn. */
const pointer = {x: -1, y: -1};

/**
 * A row of the timeline. Only the row of a client has a lane.
 * @typedef {{kind: string, name: string, faults: Fault[], lane?: number, y: number, height: number}} Row
 */

/**
 * Returns the rows for some network faults, each placed in the first row that is free at its time.
 * @param {string} name
 * @param {Fault[]} faults
 */
function rowsOfLinks(name, faults) {
  /** @type {Fault[][]} */
  const rows = [];
  faults.forEach((fault) => {
    const row = rows.find((one) => (one[one.length - 1].to ?? Infinity) <= fault.from);
    if (row) row.push(fault); else rows.push([fault]);
  });
  return rows.map((some, i) => ({kind: 'links', name: i ? '' : name, faults: some, height: NODE_ROW}));
}

/** The rows of each link between services, and those of all other network faults. */
const linkRows = (() => {
  const links = run.services.filter((one) => one.isLink);
  const placed = new Set(links.flatMap((link) => link.faults));
  return [
    ...links.flatMap((link) => rowsOfLinks(link.name, link.faults.map((at) => run.faults[at]))),
    ...rowsOfLinks('links', run.faults.filter((fault, at) => !fault.nodes.length && !placed.has(at))),
  ];
})();

/** The client lanes, grouped by node. */
const lanes = Array.from({length: run.lanes}, (_, i) => i).sort((a, b) => {
  const nodes = Math.max(1, run.clientsAt.length);
  return a % nodes - b % nodes || a - b;
});

const clientRow = lanes.length > 30 ? 9 : 14;

/** All rows from top to bottom, each with its height and its name. The block below sets `y`. */
const rows = /** @type {Row[]} */ ([
  ...linkRows,
  ...run.nodes.map((name) => ({kind: 'node', name, height: NODE_ROW,
    faults: run.faults.filter((fault) => fault.nodes.includes(name))})),
  ...(run.losses ? [{kind: 'writes', name: 'writes', faults: [], height: WRITES_ROW}] : []),
  ...lanes.map((lane) => ({kind: 'client', lane, faults: [], height: clientRow,
    name: 'client ' + lane + (run.clientsAt.length && run.lanes % run.clientsAt.length === 0 ? ' ' + nodeOf(lane) : '')})),
]);
{
  let y = AXIS;
  rows.forEach((row) => {
    row.y = y;
    y += row.height;
  });
  canvas.style.height = y + 4 + 'px';
}

/** The width of the column of names, which grows with the names of services. */
const NAMES = Math.min(240, Math.max(92, ...rows.map((row) => 8 + 7 * row.name.length)));
const clientRows = new Map(rows.filter((row) => row.kind === 'client').map((row) => [row.lane, row]));

/**
 * Returns the row of a client lane. Every lane has one.
 * @param {number} lane
 */
function rowOfLane(lane) {
  return /** @type {Row} */ (clientRows.get(lane));
}

/** The width at the last draw, cached because querying the browser for each mark is slow. */
let canvasWidth = canvas.clientWidth;

/** @returns {number} */
function plotWidth() {
  return canvasWidth - NAMES;
}

/**
 * Converts a time to an x coordinate.
 * @param {number} time
 */
function xOf(time) {
  return NAMES + (time - view.from) / (view.to - view.from) * plotWidth();
}

/**
 * Converts an x coordinate to a time.
 * @param {number} x
 */
function timeAt(x) {
  return view.from + (x - NAMES) / plotWidth() * (view.to - view.from);
}

function drawTimeline() {
  const scale = window.devicePixelRatio || 1;
  colours.clear();
  const width = canvasWidth = canvas.clientWidth;
  const height = canvas.clientHeight;
  if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
  }
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.clearRect(0, 0, width, height);
  pen.save();
  pen.beginPath();
  pen.rect(NAMES, 0, width - NAMES, height);
  pen.clip();
  drawBands(height);
  drawRoles();
  drawFaults();
  drawWrites();
  drawDensity();
  drawOperations();
  drawLogs();
  drawCross(height);
  pen.restore();
  drawNames();
  drawAxis();
}

/**
 * Shades the fault windows in the background.
 * @param {number} height
 */
function drawBands(height) {
  pen.fillStyle = colour('fault');
  run.faults.filter((fault) => fault.bit).forEach((fault) => {
    const from = xOf(fault.from);
    pen.fillRect(from, AXIS, Math.max(1, xOf(fault.to ?? run.end) - from), height - AXIS);
  });
}

/** Draws the roles of each node over time, beneath its faults. */
function drawRoles() {
  pen.font = '11px ui-monospace, monospace';
  pen.textBaseline = 'middle';
  for (const row of rows.filter((one) => one.kind === 'node')) {
    const changes = run.roles[row.name] ?? [];
    changes.forEach(([from, role], i) => {
      const x = Math.max(NAMES, xOf(from));
      const length = xOf(changes[i + 1]?.[0] ?? run.end) - x;
      if (!role || length <= 0 || x > canvasWidth) return;
      pen.fillStyle = colour('good');
      pen.globalAlpha = 0.3;
      pen.fillRect(x, row.y + 2, Math.max(1, length), row.height - 4);
      pen.globalAlpha = 1;
      const hides = row.faults.some((fault) => xOf(fault.from) < x + 50 && xOf(fault.to ?? run.end) > x);
      if (!hides) clipped(role, x + 3, row.y + row.height / 2, length - 6, 'text');
    });
  }
}

function drawFaults() {
  pen.font = '11px ui-monospace, monospace';
  pen.textBaseline = 'middle';
  for (const row of rows) {
    for (const fault of row.faults) {
      const from = Math.max(NAMES, xOf(fault.from));
      const length = Math.max(2, xOf(fault.to ?? run.end) - from);
      if (from > canvasWidth || from + length < NAMES) continue;
      pen.fillStyle = colour(fault.bit ? 'bad' : 'soft');
      pen.globalAlpha = 0.75;
      pen.fillRect(from, row.y + 2, length, row.height - 4);
      pen.globalAlpha = 1;
      const text = row.kind === 'links' ? fault.f + ' ' + fault.text : fault.f;
      if (length > 24) clipped(text, from + 3, row.y + row.height / 2, length - 6, 'page');
    }
  }
}

/**
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} room
 * @param {string} shade
 */
function clipped(text, x, y, room, shade) {
  const letters = Math.floor(room / 6.7);
  if (letters < 2) return;
  pen.fillStyle = colour(shade);
  pen.fillText(text.length > letters ? text.slice(0, letters - 1) + '…' : text, x, y);
}

/** A tick for each line of a node's log. */
function drawLogs() {
  pen.fillStyle = colour('text');
  for (const row of rows.filter((one) => one.kind === 'node')) {
    for (const line of run.logs[row.name] ?? []) {
      if (line[0] >= view.from && line[0] <= view.to) pen.fillRect(xOf(line[0]), row.y + row.height - 5, 1, 5);
    }
  }
}

/** @param {number} height */
function drawCross(height) {
  if (pointer.x < NAMES) return;
  pen.fillStyle = colour('text');
  pen.fillRect(pointer.x, 0, 1, height);
  const text = seconds(timeAt(pointer.x));
  pen.fillText(text, Math.min(pointer.x + 4, canvasWidth - 8 * text.length), 6);
}

function drawNames() {
  pen.fillStyle = colour('soft');
  pen.font = (clientRow < 12 ? '8px' : '11px') + ' ui-monospace, monospace';
  pen.textBaseline = 'middle';
  rows.forEach((row) => pen.fillText(row.name.slice(0, (NAMES - 8) / 7), 4, row.y + row.height / 2));
  pen.textBaseline = 'alphabetic';
}

function drawAxis() {
  const length = view.to - view.from;
  const rough = length / Math.max(2, plotWidth() / (view.to < 1e8 ? 90 : 120));
  const power = Math.pow(10, Math.floor(Math.log10(rough)));
  const step = power * ([1, 2, 5, 10].find((n) => n * power >= rough) ?? 10);
  pen.font = '11px ui-monospace, monospace';
  for (let time = Math.ceil(view.from / step) * step; time <= view.to; time += step) {
    pen.fillStyle = colour('line');
    pen.fillRect(xOf(time), 14, 1, 8);
    pen.fillStyle = colour('soft');
    if (pointer.x < 0 || Math.abs(pointer.x - xOf(time)) > 60) {
      pen.fillText(step < 1000 ? (time / 1000).toFixed(2) + ' ms' : (time / 1e6).toFixed(step < 1e5 ? 3 : 1) + ' s', xOf(time) + 3, 10);
    }
  }
}

/**
 * Returns the operation at a position, or the shortest if there are several.
 * @param {number} x
 * @param {number} y
 */
function operationAt(x, y) {
  const time = timeAt(x);
  const slack = (view.to - view.from) / plotWidth() * 3;
  let best = -1;
  for (const op of operations) {
    if (op.begin - slack > time) break;
    const row = rowOfLane(op.lane);
    if (y < row.y || y > row.y + row.height || op.end + slack < time) continue;
    if (best < 0 || op.end - op.begin < operations[best].end - operations[best].begin) best = op.n;
  }
  return best;
}

/**
 * @param {number} x
 * @param {number} y
 */
function titleAt(x, y) {
  const row = rows.find((one) => y >= one.y && y < one.y + one.height);
  const time = timeAt(x);
  const fault = row && row.faults.find((one) => one.from <= time && (one.to ?? Infinity) >= time);
  if (fault) return fault.f + ' ' + fault.seen;
  if (row && row.kind === 'writes') return writesAt(time);
  const op = operations[operationAt(x, y)];
  return op ? 'p' + op.process + ' ' + words(op) + ' (' + took(op.end - op.begin) + ')' : '';
}

/** Handles mouse, wheel, touch and keyboard input. */
function listenToTimeline() {
  /** @type {Map<number, number>} */
  const fingers = new Map();
  let moved = false;
  on(canvas, 'pointerdown', (event) => {
    fingers.set(event.pointerId, event.offsetX);
    moved = false;
    canvas.setPointerCapture(event.pointerId);
  });
  on(canvas, 'pointermove', (event) => {
    const before = fingers.get(event.pointerId);
    pointer.x = event.offsetX;
    pointer.y = event.offsetY;
    if (before !== undefined && Math.abs(event.offsetX - before) > (moved ? 0 : 3)) {
      moved = true;
      move(event.pointerId, before, event.offsetX);
    }
    canvas.title = fingers.size ? '' : titleAt(event.offsetX, event.offsetY);
    redraw();
  });
  /**
   * @param {number} id
   * @param {number} before
   * @param {number} now
   */
  const move = (id, before, now) => {
    const other = [...fingers].find((finger) => finger[0] !== id);
    if (other) {
      const apart = Math.max(10, Math.abs(before - other[1]));
      zoom(apart / Math.max(10, Math.abs(now - other[1])), timeAt(other[1]));
    } else {
      const by = (before - now) / plotWidth() * (view.to - view.from);
      show(view.from + by, view.to + by);
    }
    fingers.set(id, now);
  };
  /** @param {PointerEvent} event */
  const up = (event) => {
    fingers.delete(event.pointerId);
    if (event.type === 'pointerup' && !moved) select(operationAt(event.offsetX, event.offsetY));
  };
  on(canvas, 'pointerup', up);
  on(canvas, 'pointercancel', up);
  on(canvas, 'pointerleave', () => {
    pointer.x = -1;
    redraw();
  });
  on(canvas, 'wheel', (event) => {
    event.preventDefault();
    const length = view.to - view.from;
    if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      const by = (event.deltaX || event.deltaY) / plotWidth() * length;
      show(view.from + by, view.to + by);
    } else {
      zoom(Math.exp(event.deltaY / 400), timeAt(event.offsetX));
    }
  }, {passive: false});
  on(canvas, 'dblclick', () => show(0, run.end));
  on(canvas, 'keydown', (event) => {
    const length = view.to - view.from;
    const middle = view.from + length / 2;
    /** @type {Record<string, () => void>} */
    const keys = {
      'ArrowLeft': () => show(view.from - length / 8, view.to - length / 8),
      'ArrowRight': () => show(view.from + length / 8, view.to + length / 8),
      '+': () => zoom(0.7, middle),
      '=': () => zoom(0.7, middle),
      '-': () => zoom(1.4, middle),
      '0': () => show(0, run.end),
    };
    if (keys[event.key]) {
      event.preventDefault();
      keys[event.key]();
    }
  });
  new ResizeObserver(redraw).observe(canvas);
  on(window.matchMedia('print'), 'change', drawTimeline);
  on(window.matchMedia('(prefers-color-scheme: dark)'), 'change', redraw);
}
