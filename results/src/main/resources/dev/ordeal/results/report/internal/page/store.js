/**
 * @typedef {{trial: string, time: string, outcome: string, seed: string, operations: string,
 *   faults: string, seconds: number | null, anomaly: string}} RunSummary
 */

/** All runs, oldest first. */
const runs = /** @type {RunSummary[]} */ (JSON.parse(byId('run').textContent));
const MOST_RUNS = 1000;
const STRIP = 40;
/** @type {Record<string, string>} */
const SIGNS = {'valid': '✓', 'invalid': '✗'};

/** @type {RunSummary[]} */
let chosen = [];

/** @param {RunSummary} run */
function pageOf(run) {
  return [run.trial, run.time, 'report.html'].map(encodeURIComponent).join('/');
}

/** @param {RunSummary} run */
function fits(run) {
  const query = /** @type {HTMLInputElement} */ (byId('query')).value.toLowerCase();
  const text = [run.trial, run.outcome, run.anomaly, run.seed, run.time].join(' ').toLowerCase();
  return query.split(/\s+/).every((word) => text.includes(word));
}

/**
 * Lists each trial with the outcomes of its runs over time.
 * @param {RunSummary[]} shown
 */
function listTrials(shown) {
  /** @type {Map<string, RunSummary[]>} */
  const trials = new Map();
  shown.forEach((run) => trials.set(run.trial, [...(trials.get(run.trial) ?? []), run]));
  byId('trials').replaceChildren(...[...trials].sort().map(([trial, all]) => html('tr', {},
    html('td', {}, trial),
    html('td', {}, all.length + (all.length === 1 ? ' run' : ' runs')),
    html('td', {class: 'strip'}, ...all.slice(-STRIP).map((run) =>
      html('a', {class: 'cell ' + run.outcome, href: pageOf(run), title: run.time + ' ' + run.outcome + ' ' + run.anomaly},
        SIGNS[run.outcome] ?? '?'))))));
}

/** @param {RunSummary[]} shown */
function listRuns(shown) {
  const heads = ['', 'trial', 'time', 'seed', 'outcome', 'operations', 'faults', 'duration'];
  byId('runs').replaceChildren(
    html('tr', {}, ...heads.map((head) => html('th', {scope: 'col'}, head))),
    ...shown.slice(-MOST_RUNS).reverse().map((run) => {
      const box = html('input', {type: 'checkbox', 'aria-label': 'select for comparison: ' + run.trial + ' ' + run.time});
      box.checked = chosen.includes(run);
      on(box, 'change', () => choose(run, box.checked));
      return html('tr', {},
        html('td', {}, box),
        html('td', {}, html('a', {href: pageOf(run)}, run.trial)),
        html('td', {}, run.time),
        html('td', {}, run.seed),
        html('td', {}, html('span', {class: 'cell ' + run.outcome}, run.outcome), ' ' + run.anomaly),
        html('td', {}, run.operations),
        html('td', {}, run.faults),
        html('td', {}, run.seconds === null ? '' : run.seconds.toFixed(1) + ' s'));
    }));
}

/**
 * @param {RunSummary} run
 * @param {boolean} isChosen
 */
function choose(run, isChosen) {
  chosen = chosen.filter((one) => one !== run).concat(isChosen ? [run] : []).slice(-2);
  /** @type {HTMLButtonElement} */ (byId('compare')).disabled = chosen.length < 2;
  list();
}

function list() {
  const shown = runs.filter(fits);
  byId('found').textContent = shown.length + ' of ' + runs.length + ' runs';
  listTrials(shown);
  listRuns(shown);
}

function showPair() {
  byId('pair').removeAttribute('hidden');
  byId('frames').replaceChildren(...chosen.map((run) =>
    html('iframe', {src: pageOf(run), title: run.trial + ' ' + run.time})));
  byId('pair').scrollIntoView();
}

on(byId('ask'), 'submit', (event) => event.preventDefault());
on(byId('query'), 'input', list);
on(byId('compare'), 'click', showPair);
list();
