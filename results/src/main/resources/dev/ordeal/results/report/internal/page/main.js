/**
 * Returns a link that downloads a text as a file.
 * @param {string} name
 * @param {string} text
 */
function file(name, text) {
  const link = html('a', {download: name, href: URL.createObjectURL(new Blob([text], {type: 'text/plain'}))}, name);
  return link;
}

function listDownloads() {
  const parts = [];
  if (run.about['reproduce']) parts.push(html('dt', {}, 'reproduce'), html('dd', {}, html('code', {}, run.about['reproduce'])));
  parts.push(html('dt', {}, 'link'), html('dd', {}, 'the URL of this page includes the visible time range and the selected operation'));
  run.anomalies.slice(0, 1).forEach((anomaly) => {
    parts.push(html('dt', {}, 'witness'), html('dd', {}, file(anomaly.name + '.txt', anomaly.notation)));
  });
  if (run.test) parts.push(html('dt', {}, 'JUnit test'), html('dd', {}, file(run.test.name, run.test.text)));
  byId('take').replaceChildren(html('dl', {}, ...parts));
}

/** Lists the exceptions and threads of the nodes. A thread opens its stack trace. */
function listClues() {
  if (!run.clues.length) return;
  byId('clues').replaceChildren(...run.clues.flatMap((clue) => [
    html('dt', {}, clue[0]),
    html('dd', {}, clue.length > 2
      ? html('details', {}, html('summary', {}, clue[1]), html('pre', {}, clue.slice(2).join('\n')))
      : clue[1])]));
  byId('diagnosis').removeAttribute('hidden');
}

function listObligations() {
  if (!run.obligations.length) return;
  /** @param {string} status */
  const kind = (status) => status === 'met' ? 'cell valid' : status === 'unmet' ? 'cell inconclusive' : 'cell';
  byId('obligations').replaceChildren(
    html('tr', {}, ...['obligation', 'status', 'findings', 'evidence'].map((name) => html('th', {scope: 'col'}, name))),
    ...run.obligations.map((row) => html('tr', {},
      html('td', {}, row[0]), html('td', {}, html('span', {class: kind(row[1])}, row[1])),
      html('td', {}, row[2]), html('td', {}, row[3]))));
  byId('required').removeAttribute('hidden');
  // A violation stands whatever the obligations show, so the timeline comes first.
  if (run.anomalies.length) parentOf('timeline').after(byId('required'));
}

/** The time of the lost writes explains them best, so the timeline moves up to the witness. */
function showLosses() {
  if (!run.losses) return;
  byId('losses').textContent = run.losses.summary;
  byId('losses').removeAttribute('hidden');
  byId('violation').after(parentOf('timeline'));
}

function legend() {
  /**
   * @param {string} kind
   * @param {string} text
   */
  const sign = (kind, text) => [html('i', {class: kind}), text];
  byId('legend').replaceChildren(
    ...sign('ok', 'ok: succeeded'), ...sign('fail', 'fail: had no effect'), ...sign('info', 'info: indeterminate'),
    ...(run.losses ? sign('gone', 'acknowledged, but lost') : []),
    ...sign('band', 'active fault'),
    ...(Object.values(run.roles).some((changes) => changes.length) ? sign('role', 'node is leader or has another role') : []),
    ' — drag to pan, wheel or + and - to zoom, 0 to reset, click for details');
}

/** Updates the table only after panning and zooming have stopped. */
const rest = (() => {
  let shown = '';
  let selected = -1;
  let due = 0;
  return () => {
    const now = view.from + ' ' + view.to;
    if (now === shown && view.selected === selected) return;
    clearTimeout(due);
    if (view.selected === selected) due = setTimeout(settle, 120); else settle();
    selected = view.selected;
    shown = now;
  };
})();

function settle() {
  list();
  detail();
  offerPart();
}

/** If a server delivered an excerpt of a long run, links to all operations in the visible range. */
function offerPart() {
  if (!run.served || operations.length >= run.operations) return;
  const part = 'from=' + Math.floor(view.from) + '&to=' + Math.ceil(view.to);
  byId('part').removeAttribute('hidden');
  byId('more').setAttribute('href', '?' + part + '#' + part);
}

/** Adds a tab for each kind of anomaly, with a menu if the kind occurs more than once. */
function listAnomalies() {
  const kinds = [...new Set(run.anomalies.map((anomaly) => anomaly.name))];
  byId('anomalies').replaceChildren(...kinds.map((name) => {
    const alike = run.anomalies.filter((anomaly) => anomaly.name === name);
    const button = html('button', {type: 'button'}, name);
    const menu = html('select', {'aria-label': name},
      ...alike.map((anomaly, k) => html('option', {}, `${k + 1} of ${alike.length}`)));
    const open = () => {
      const anomaly = alike[menu.selectedIndex];
      showAnomaly(run.anomalies.indexOf(anomaly));
      select(operations.findIndex((op) => op.at === focusOf(anomaly)));
    };
    on(button, 'click', open);
    on(menu, 'change', open);
    return html('span', {}, button, ...(alike.length > 1 ? [menu] : []));
  }));
}

function main() {
  const outcome = run.experiments ? run.experiments.outcome : run.outcome;
  byId('outcome').textContent = outcome.toUpperCase();
  byId('outcome').classList.add(outcome);
  byId('trial').textContent = run.trial + (run.anomalies.length && !run.experiments ? ': ' + run.anomalies[0].name : '');
  lights(byId('reason')).textContent = run.reason;
  describe('facts', run.facts);
  describe('about', Object.entries(run.about));
  byId('text').textContent = run.text;
  if (run.anomalies.length) {
    byId('violation').removeAttribute('hidden');
    if (run.anomalies.length > 1) listAnomalies();
    showAnomaly(0);
  }
  if (run.diagram) drawSequence(run.diagram);
  listClues();
  listObligations();
  showLosses();
  listServices();
  listPoints();
  legend();
  listDownloads();
  on(byId('ask'), 'submit', (event) => event.preventDefault());
  on(byId('query'), 'input', list);
  recall();
  listenToTimeline();
  plots.make();
  view.watchers.push(drawTimeline, plots.draw, rest);
  if (run.experiments) listExperiments(run.experiments);
  redraw();
}

main();
