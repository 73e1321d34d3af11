/** The highest operation count of any time step, which sets the scale of the shading. */
const densest = run.density ? Math.max(1, ...run.density.lanes.map((counts) => Math.max(...counts))) : 1;

/** An image with one pixel per time step and lane. Darker means more operations. */
const density = (() => {
  const picture = document.createElement('canvas');
  let shade = '';
  return (/** @type {number[][]} */ counted) => {
    if (shade === colour('soft')) return picture;
    shade = colour('soft');
    picture.width = counted[0].length;
    picture.height = counted.length;
    const ink = /** @type {CanvasRenderingContext2D} */ (picture.getContext('2d'));
    ink.fillStyle = shade;
    counted.forEach((counts, lane) => counts.forEach((count, i) => {
      ink.globalAlpha = count ? 0.1 + 0.3 * count / densest : 0;
      ink.fillRect(i, lane, 1, 1);
    }));
    return picture;
  };
})();

/** Draws the density of operations for a long run, whose operations are not all included. */
function drawDensity() {
  if (!run.density) return;
  const {step, lanes: counted} = run.density;
  const first = Math.floor(view.from / step);
  const count = Math.min(counted[0].length, Math.ceil(view.to / step)) - first;
  const from = xOf(first * step);
  const wide = xOf((first + count) * step) - from;
  pen.imageSmoothingEnabled = false;
  counted.forEach((_, lane) => {
    const row = rowOfLane(lane);
    pen.drawImage(density(counted), first, lane, count, 1, from, row.y + 2, wide, row.height - 5);
  });
}

/** Draws the acknowledged writes of each time step as a column, whose lost part is red. */
function drawWrites() {
  const row = rows.find((one) => one.kind === 'writes');
  if (!row || !run.losses) return;
  const {interval: step, acknowledged, lost} = run.losses;
  const unit = (row.height - 10) / Math.max(...acknowledged);
  const bottom = row.y + row.height - 5;
  acknowledged.forEach((count, i) => {
    const x = xOf(i * step);
    const wide = Math.max(1, xOf((i + 1) * step) - x - 1);
    pen.fillStyle = colour('ok');
    pen.fillRect(x, bottom - count * unit, wide, count * unit);
    // A single lost write must be visible among thousands.
    const tall = lost[i] ? Math.max(6, lost[i] * unit) : 0;
    pen.fillStyle = colour('bad');
    pen.fillRect(x, bottom - tall, wide, tall);
  });
}

/**
 * Describes the writes that were acknowledged in the time step of a moment.
 * @param {number} time
 */
function writesAt(time) {
  if (!run.losses) return '';
  const {interval: step, acknowledged, lost, values} = run.losses;
  const i = Math.floor(time / step);
  if (!acknowledged[i]) return '';
  return acknowledged[i] + ' acknowledged, ' + (lost[i] ? lost[i] + ' lost: ' + values[i] : 'none lost');
}

const lostWrites = new Set(run.losses ? run.losses.at : []);
const inWitness = new Set(run.anomalies.flatMap((anomaly) => anomaly.bars.map((bar) => bar.at)));

/** @typedef {{op: Operation, x: number, length: number}} PlacedOperation */

/** Draws each operation as a bar, skipping bars that an earlier one would cover. */
function drawOperations() {
  const shades = {ok: colour('ok'), fail: colour('fail'), info: colour('info')};
  /** @type {Record<Ending, number[]>} */
  const drawn = {ok: [], fail: [], info: []};
  /** @type {PlacedOperation[]} */
  const marked = [];
  /** @type {PlacedOperation[]} */
  const lost = [];
  for (const op of operations) {
    if (op.begin > view.to) break;
    if (op.end < view.from) continue;
    // Clip to the visible area: the browser draws every dash of a bar, even off screen.
    const x = Math.max(NAMES - 5, xOf(op.begin));
    const length = Math.max(1, Math.min(xOf(Math.min(op.end, run.end)), canvasWidth + 5) - x);
    if (inWitness.has(op.at) || op.n === view.selected) marked.push({op, x, length});
    if (lostWrites.has(op.at)) lost.push({op, x, length});
    if (x + length < (drawn[op.how][op.lane] ?? -1) + 0.5) continue;
    drawn[op.how][op.lane] = x + length;
    drawBar(op, x, length, shades[op.how]);
  }
  lost.forEach(({op, x, length}) => drawBar(op, x, length, colour('bad')));
  marked.forEach(({op, x, length}) => {
    const row = rowOfLane(op.lane);
    pen.strokeStyle = colour(op.n === view.selected ? 'text' : 'bad');
    pen.lineWidth = 2;
    pen.strokeRect(x - 1, row.y + 1, length + 2, row.height - 3);
    pen.lineWidth = 1;
  });
}

/**
 * Draws a filled bar for ok, an outline for fail, and a dashed outline for info.
 * @param {Operation} op
 * @param {number} x
 * @param {number} length
 * @param {string} shade
 */
function drawBar(op, x, length, shade) {
  const row = rowOfLane(op.lane);
  if (op.how === 'ok' || length < 3) {
    pen.fillStyle = shade;
    pen.fillRect(x, row.y + 2, length, row.height - 5);
    return;
  }
  pen.strokeStyle = shade;
  if (op.how === 'info') pen.setLineDash([4, 3]);
  pen.strokeRect(x + 0.5, row.y + 2.5, length - 1, row.height - 6);
  if (op.how === 'info') pen.setLineDash([]);
}
