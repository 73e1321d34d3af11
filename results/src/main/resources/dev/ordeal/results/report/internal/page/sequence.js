const SEQUENCE = {row: 24, gutter: 118, lane: 96, leastLane: 56, lanesWidth: 760, letter: 7.3, elbow: 13};
const LOST = -1;
const ROWS_BEFORE_WITNESS = 6;

/**
 * Draws the messages that led to a failure of a simulated run. Time runs downwards, not to scale.
 * @param {Diagram} diagram
 */
function drawSequence(diagram) {
  const lanes = diagram.clients.concat(diagram.nodes);
  const step = Math.max(SEQUENCE.leastLane, Math.min(SEQUENCE.lane, SEQUENCE.lanesWidth / lanes.length));
  /** @param {string} lane */
  const x = (lane) => SEQUENCE.gutter + (lanes.indexOf(lane) + 0.3) * step;
  const margin = SEQUENCE.gutter + (lanes.length - 0.3) * step;
  const box = byId('sequence');
  byId('messages').removeAttribute('hidden');
  const width = Math.max(box.clientWidth - 18,
    ...diagram.rows.map((row) => margin + row.text.length * SEQUENCE.letter + 12));
  const names = svg('svg', {width, height: SEQUENCE.row, class: 'heads'},
    ...lanes.map((lane) => svg('text', {x: x(lane), y: 17, 'text-anchor': 'middle'}, lane)));
  const picture = svg('svg', {width, height: (diagram.rows.length + 0.5) * SEQUENCE.row},
    ...lifelines(diagram, x),
    ...diagram.rows.map((row, i) => sequenceRow(row, i, x, margin, width)));
  byId('led-to').textContent = 'Messages that led to ' + diagram.anomaly;
  byId('omitted').textContent = 'Not shown: ' + diagram.omitted.join('; ') + '.';
  box.replaceChildren(names, picture);
  const first = diagram.rows.findIndex((row) => ['invoke', 'witness', 'violation'].includes(row.kind));
  box.scrollTop = first < 0 ? box.scrollHeight : (first - ROWS_BEFORE_WITNESS) * SEQUENCE.row;
}

/**
 * Returns the y coordinate of a row's arrows.
 * @param {number} i
 */
function rowLine(i) {
  return i * SEQUENCE.row + 18;
}

/**
 * Draws each lane, coloured by the state of its node, or while its client waits for a result.
 * @param {Diagram} diagram
 * @param {(lane: string) => number} x
 */
function lifelines(diagram, x) {
  const rows = diagram.rows;
  const end = rowLine(rows.length) - 12;
  /**
   * @param {string} lane
   * @param {number} from
   * @param {number} to
   * @param {string} kind
   */
  const part = (lane, from, to, kind) =>
    svg('line', {x1: x(lane), x2: x(lane), y1: from, y2: Math.min(to, end), class: 'life ' + kind});
  const parts = diagram.clients.concat(diagram.nodes).map((lane) => part(lane, 0, end, ''));
  diagram.nodes.forEach((node, n) => rows.forEach((row, i) => {
    if (row.states[n] !== 'runs') parts.push(part(node, rowLine(i) - 6, rowLine(i + 1) - 6, row.states[n]));
  }));
  diagram.clients.forEach((client) => {
    const ops = rows.map((row, i) => row.lane === client ? rowLine(i) : -1).filter((y) => y >= 0);
    for (let k = 0; k < ops.length; k += 2) parts.push(part(client, ops[k], ops[k + 1] ?? end, 'waits'));
  });
  return parts;
}

/**
 * @param {DiagramRow} row
 * @param {number} i
 * @param {(lane: string) => number} x
 * @param {number} margin
 * @param {number} width
 */
function sequenceRow(row, i, x, margin, width) {
  const y = rowLine(i);
  const details = row.arrows.map((arrow) => arrow.detail).join('\n\n');
  const group = svg('g', {class: 'row ' + row.kind},
    svg('title', {}, details || row.text),
    svg('rect', {x: 0, y: y - 17, width, height: SEQUENCE.row - 1}));
  if (row.kind === 'fold') {
    group.append(svg('path', {d: `M${SEQUENCE.gutter} ${y - 5}H${margin - 10}`}),
      svg('text', {x: margin, y: y - 1, class: 'says'}, row.text));
    return group;
  }
  group.append(svg('text', {x: 66, y, class: 'soft', 'text-anchor': 'end'}, seconds(row.time_ns / 1000)));
  if (row.folded) group.append(svg('text', {x: 74, y: y - 8, class: 'soft'}, '+' + row.folded));
  group.append(svg('text', {x: margin, y: y - 1, class: 'says'}, row.text));
  if (row.lane) group.append(svg('circle', {cx: x(row.lane), cy: y, r: 5}));
  row.arrows.forEach((arrow) => group.append(...arrowOf(arrow, i, x)));
  if (row.arrows.length) {
    const left = Math.min(...row.arrows.flatMap((arrow) => [x(arrow.from), x(arrow.to)]));
    group.append(svg('text', {x: left + 21, y: y - 5, class: 'type'}, row.label));
  }
  return group;
}

/**
 * Draws a message. If it arrives in a later row, it runs down beside its receiver's lane.
 * @param {DiagramArrow} arrow
 * @param {number} i
 * @param {(lane: string) => number} x
 */
function arrowOf(arrow, i, x) {
  const [from, to, y] = [x(arrow.from), x(arrow.to), rowLine(i)];
  const way = Math.sign(to - from);
  const near = to - way * SEQUENCE.elbow;
  const start = svg('circle', {cx: from, cy: y, r: 2.5});
  if (arrow.arrives < 0) {
    return [start, svg('path', {d: `M${from} ${y}H${near}`}), arrow.arrives === LOST
      ? svg('path', {d: `M${near - 4} ${y - 4}l8 8m0 -8l-8 8`, class: 'lost'})
      : svg('circle', {cx: near, cy: y, r: 3.5, class: 'flying'})];
  }
  const down = arrow.arrives > i ? rowLine(arrow.arrives) + 8 : y;
  const tip = to - way * 2;
  return [start, svg('path', {d: `M${from} ${y}H${near}V${down}H${tip}`}),
    svg('path', {d: `M${tip} ${down}l${-way * 7} -3.5v7z`, class: 'head'})];
}
