/** The least time that a link to a fault shows before and after it, in microseconds. */
const AROUND_FAULT = 500000;

/** Shows the points of a sweep, each with its faults and its stack trace. */
function listPoints() {
  const points = run.points;
  if (!points) return;
  byId('exercised').textContent = points.summary;
  describe('hooks', [['broken hooks', points.brokenHooks.join('\n')]]);
  byId('points').replaceChildren(
    html('tr', {}, ...['point', 'node', 'reached', 'faults'].map((name) => html('th', {}, name))),
    ...points.rows.map(pointRow));
  byId('sweep').removeAttribute('hidden');
}

/** @param {Point} point */
function pointRow(point) {
  const faults = point.faults.length
    ? point.faults.map(faultAtPoint)
    : [html('span', {class: 'cell inconclusive'}, 'not exercised')];
  return html('tr', point.faults.some((fault) => fault.blame) ? {class: 'culprit'} : {},
    html('td', {}, stackOf(point)),
    html('td', {}, point.node),
    html('td', {}, point.isAtStart ? 'only at start-up' : point.stack.length || point.faults.length ? 'while running' : 'never'),
    html('td', {}, ...faults));
}

/**
 * Returns the name of a point, which opens its stack trace if it has one.
 * @param {Point} point
 */
function stackOf(point) {
  if (!point.stack.length) return html('div', {class: 'stackless'}, point.point);
  return html('details', {}, html('summary', {}, point.point),
    html('ol', {}, ...point.stack.map((frame, i) =>
      html('li', {}, i === point.site ? html('strong', {}, frame) : frame))));
}

/**
 * Returns a fault with its time, as a link that zooms the timeline to it.
 * @param {PointFault} injected
 */
function faultAtPoint(injected) {
  const fault = run.faults[injected.at];
  const from = Math.max(0, fault.from - AROUND_FAULT);
  const to = (fault.to ?? fault.from) + AROUND_FAULT;
  const link = html('a', {href: `#from=${from}&to=${to}`}, seconds(fault.from));
  on(link, 'click', (event) => {
    event.preventDefault();
    show(from, to);
    byId('timeline').scrollIntoView();
    byId('timeline').focus();
  });
  return html('div', {}, `${injected.name} on ${fault.nodes.join(', ')} at `, link,
    ...(injected.blame ? [' ', html('span', {class: 'cell invalid'}, injected.blame)] : []));
}
