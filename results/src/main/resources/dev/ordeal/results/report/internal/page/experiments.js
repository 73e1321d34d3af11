/** The style of each result, in the order of the list. */
const RESULTS = new Map([
  ['failed', 'invalid'], ['inconclusive', 'inconclusive'], ['accepted', 'accepted'], ['passed', 'valid'], ['not run', '']]);

/**
 * Shows the results of the experiments, above the session that the rest of the report shows.
 * @param {Experiments} all
 */
function listExperiments(all) {
  const rows = [...RESULTS.keys()].flatMap((status) => all.rows.filter((row) => row.status === status));
  const requested = rows.find((row) => row.name === new URLSearchParams(location.hash.slice(1)).get('experiment'));
  const opened = requested ?? rows.find((row) => row.status === 'failed' || row.status === 'inconclusive');
  byId('summary').replaceChildren(all.isWhole ? all.summary : html('a', {href: '../../report.html'}, all.summary));
  describe('remarks', all.remarks);
  byId('experiments').replaceChildren(...rows.map((row) => experimentOf(row, all.session, row === opened)));
  if (rows.some((row) => row.status === 'failed')) byId('experiments').after(byId('remarks'));
  if (all.isWhole) drawOutages(all.rows);
  byId('session').textContent = 'Session ' + all.session + (run.anomalies.length ? ': ' + run.anomalies[0].name : '');
  byId('session').after(byId('reason'));
  byId('list').removeAttribute('hidden');
  if (all.isWhole) {
    for (const id of ['required', 'shown']) {
      byId(id).firstElementChild?.append(' of all sessions');
      parentOf('take').before(byId(id));
    }
  }
  if (requested && requested.attempt && requested.attempt.session === all.session) showAttempt(requested.attempt);
}

/**
 * Draws a bar for each outage. The order is that of the names, so that two reports can be compared.
 * @param {Experiment[]} rows
 */
function drawOutages(rows) {
  const measured = rows.flatMap(({name, outage}) => outage && (outage.millis >= 0 || outage.changes > 0) ? [{name, outage}] : [])
    .sort((one, other) => one.name < other.name ? -1 : 1);
  const longest = Math.max(1000, ...measured.map((row) => row.outage.millis));
  /** @param {...(Node | string)} content */
  const cell = (...content) => html('span', {role: 'cell'}, ...content);
  byId('outages').replaceChildren(...measured.map((row) => {
    const {millis, changes, isDeclared, isViolation} = row.outage;
    const bar = html('i', {class: isViolation ? 'violated' : isDeclared ? 'declared' : ''});
    bar.style.width = 100 * millis / longest + '%';
    return html('div', {role: 'row'},
      cell(row.name),
      millis < 0 ? cell('not measured') : cell(bar),
      cell(millis < 0 ? '' : (millis / 1000).toFixed(1) + ' s'),
      cell(changes > 0 ? changes + (changes === 1 ? ' new leader' : ' new leaders') : ''));
  }));
  if (measured.length) byId('availability').removeAttribute('hidden');
}

/**
 * Returns a row that opens to its evidence and its commands.
 * @param {Experiment} row
 * @param {number} session the session that this report shows
 * @param {boolean} isOpen
 */
function experimentOf(row, session, isOpen) {
  const attempt = row.attempt;
  /**
   * @param {string} label
   * @param {string} text
   */
  const item = (label, text) => text ? [html('dt', {}, label), html('dd', {}, html('pre', {}, text))] : [];
  const evidence = attempt ? [
    ...item('witness', attempt.witness),
    html('dt', {}, 'timeline'), html('dd', {}, linkTo(row.name, attempt, session)),
    ...item('node logs', attempt.logs.join('\n'))] : [];
  return html('details', isOpen ? {open: ''} : {},
    html('summary', {},
      html('span', {class: 'cell ' + RESULTS.get(row.status)}, row.status),
      html('span', {}, row.name),
      html('span', {class: 'why'}, row.reason || (row.notes[0] ?? '')),
      html('span', {class: 'took'}, attempt ? took(attempt.to - attempt.from) : '')),
    html('dl', {}, ...evidence, ...item('notes', row.notes.join('\n')),
      ...item('rerun', row.command), ...item('to accept', row.accept.join('\n'))));
}

/**
 * @param {string} name
 * @param {Attempt} attempt
 * @param {number} session the session that this report shows
 */
function linkTo(name, attempt, session) {
  const page = attempt.session === session ? '' : `sessions/${attempt.session}/report.html`;
  const link = html('a', {href: page + '#experiment=' + encodeURIComponent(name)},
    `session ${attempt.session}, ${seconds(attempt.from)} to ${seconds(attempt.to)}`);
  if (!page) {
    on(link, 'click', (event) => {
      event.preventDefault();
      showAttempt(attempt);
    });
  }
  return link;
}

/**
 * Zooms to an experiment, and scrolls to its witness or else to the timeline.
 * @param {Attempt} attempt
 */
function showAttempt(attempt) {
  const anomaly = run.anomalies[attempt.anomaly];
  if (anomaly) showAnomaly(attempt.anomaly);
  select(operations.findIndex((op) => anomaly ? op.at === focusOf(anomaly) : op.begin >= attempt.from));
  show(attempt.from, attempt.to);
  (anomaly ? byId('session') : parentOf('timeline')).scrollIntoView();
}
