/** @typedef {'ok' | 'fail' | 'info'} Ending */

/**
 * A client operation. Times are microseconds since the run began. `turn` is its position in the
 * order of effect. `held` is the value of each of its keys (or of the only object) afterwards, if known.
 * @typedef {{n: number, at: number, begin: number, end: number, process: number, lane: number,
 *   f: string, how: Ending, input: string, output: string, keys: string[],
 *   held: string[], fits: boolean, turn: number}} Operation
 */

/**
 * A fault, from the invocation of its injection until it was healed.
 * @typedef {{f: string, text: string, seen: string, from: number, to: number | null, bit: boolean,
 *   blamed: boolean, nodes: string[]}} Fault
 */

/**
 * An operation of a witness. The completion fields are absent if the witness lacks its completion.
 * @typedef {{at: number, process: number, f: string, from: number, to?: number,
 *   end?: string, input: string, output?: string, breaks?: boolean}} Bar
 */

/**
 * An edge of a dependency cycle, from a transaction to the one that it must precede.
 * @typedef {{at: number, reason: string, because: string}} CycleStep
 */

/**
 * An anomaly. `origin` is the operation whose effect a later read proves to be lost or wrong.
 * @typedef {{name: string, because: string, meaning: string, hint?: string, causes: string,
 *   argument: string[], bars: Bar[], cycle: CycleStep[], notation: string,
 *   suspects: number[], culprit: string, suspect: string,
 *   origin: {at: number, from: number, to: number} | null}} Anomaly
 */

/**
 * A message. `arrives` is the row after which it was received, or negative if it was not.
 * @typedef {{from: string, to: string, arrives: number, detail: string}} DiagramArrow
 */

/**
 * @typedef {{kind: string, time_ns: number, lane: string, label: string, text: string, folded: number,
 *   states: string[], arrows: DiagramArrow[]}} DiagramRow
 */

/**
 * The sequence diagram of a simulated failure.
 * @typedef {{anomaly: string, clients: string[], nodes: string[], rows: DiagramRow[],
 *   omitted: string[]}} Diagram
 */

/**
 * A fault at a point. `at` is its position among the faults of the run.
 * @typedef {{at: number, name: string, blame: string}} PointFault
 */

/**
 * A point of a JVM. `site` is the position of its call site in `stack`, or negative if it has none.
 * @typedef {{point: string, node: string, isAtStart: boolean, faults: PointFault[],
 *   stack: string[], site: number}} Point
 */

/**
 * Where an experiment ran. `anomaly` is a position among those of its session, or negative.
 * @typedef {{session: number, from: number, to: number, anomaly: number, witness: string, logs: string[]}} Attempt
 */

/**
 * What an experiment did to the availability of its cluster. A missing measurement is negative.
 * @typedef {{millis: number, changes: number, isDeclared: boolean, isViolation: boolean}} Outage
 */

/**
 * @typedef {{name: string, status: string, reason: string, notes: string[], command: string,
 *   accept: string[], attempt?: Attempt, outage?: Outage}} Experiment
 */

/**
 * The results of a whole run, or of one session. The rest of the report shows `session`.
 * @typedef {{outcome: string, summary: string, session: number, isWhole: boolean,
 *   remarks: string[][], rows: Experiment[]}} Experiments
 */

/**
 * The acknowledged and the lost writes of each time step.
 * @typedef {{summary: string, interval: number, acknowledged: number[], lost: number[],
 *   values: string[], at: number[]}} Losses
 */

/**
 * The data that PageData computed for the run. Operations and plots are stored in columns.
 * @typedef {{trial: string, outcome: string, reason: string, promise: string, about: Record<string, string>,
 *   facts: string[][], text: string, end: number, nodes: string[], clientsAt: string[],
 *   lanes: number, operations: number, anomalies: Anomaly[], faults: Fault[],
 *   services: Array<{name: string, about: string, isLink: boolean, faults: number[]}>,
 *   points: {summary: string, brokenHooks: string[], rows: Point[]} | null,
 *   ops: {count: number, at: string, begin: string, took: string, process: string, f: string,
 *     end: string, input: string, output: string, keys: string, held: string, fits: string,
 *     turn: string, texts: string[], functions: string[]},
 *   density: {step: number, lanes: number[][]} | null,
 *   plots: {time: number[], ok: number[], fail: number[], info: number[],
 *     open: number[], p50: Array<number | null>, p99: Array<number | null>},
 *   losses: Losses | null,
 *   recovery: Array<{what: string, fault: string, at: number, after: number}>,
 *   roles: Record<string, [from: number, role: string][]>, logs: Record<string, [time: number, text: string][]>,
 *   test: {name: string, text: string} | null,
 *   clues: string[][], obligations: string[][],
 *   diagram: Diagram | null, experiments?: Experiments, served?: boolean}} Run
 */

/** @type {Ending[]} */
const ENDINGS = ['ok', 'fail', 'info'];

const run = /** @type {Run} */ (JSON.parse(byId('run').textContent));

/** @type {Operation[]} */
const operations = (() => {
  const {count, texts, functions} = run.ops;
  /** @param {string} text */
  const column = (text) => text.split(',').map(Number);
  /** @param {string} text */
  const lists = (text) => text.split(',').map((some) => some ? some.split(' ').map((one) => texts[Number(one)]) : []);
  const [at, begin, length, process, f, end, input, output, fits, turn] =
    /** @type {const} */ (['at', 'begin', 'took', 'process', 'f', 'end', 'input', 'output', 'fits', 'turn'])
      .map((name) => column(run.ops[name] ?? ''));
  const keys = lists(run.ops.keys ?? '');
  const held = lists(run.ops.held ?? '');
  return Array.from({length: count}, (_, n) => ({
    n,
    at: at[n],
    begin: begin[n],
    end: length[n] < 0 ? Infinity : begin[n] + length[n],
    process: process[n],
    lane: process[n] % run.lanes,
    f: functions[f[n]],
    how: ENDINGS[end[n]],
    input: texts[input[n]],
    output: texts[output[n]],
    keys: keys[n],
    held: held[n],
    fits: fits[n] === 1,
    turn: turn[n],
  }));
})();

/**
 * Returns the node that a client was assigned to.
 * @param {number} process
 * @returns {string}
 */
function nodeOf(process) {
  return run.clientsAt.length ? run.clientsAt[process % run.clientsAt.length] : '';
}

/**
 * Formats a client and its node.
 * @param {number} process
 * @returns {string}
 */
function who(process) {
  return 'p' + process + (nodeOf(process) ? ' at ' + nodeOf(process) : '');
}

/**
 * Formats a point in time.
 * @param {number} micros
 * @returns {string}
 */
function seconds(micros) {
  if (micros < 1000 && micros % 1) return Math.round(micros * 1000) + ' ns';
  return (Math.floor(micros / 1000) / 1000).toFixed(3) + ' s';
}

/**
 * Formats a duration.
 * @param {number} micros
 * @returns {string}
 */
function took(micros) {
  if (micros === Infinity) return 'never completed';
  return micros < 999500 ? (micros / 1000).toFixed(micros < 9950 ? 1 : 0) + ' ms' : seconds(micros);
}

/**
 * Formats the request and the result of an operation.
 * @param {{f: string, input: string, output: string, how: string}} op
 * @returns {string}
 */
function words(op) {
  if (op.how === 'ok' && op.f === 'txn') return 'txn ' + op.output;
  const answer = op.how === 'ok' ? op.output : op.how + (op.output ? ': ' + op.output : '');
  const says = answer && answer !== op.input ? ' → ' + answer : '';
  return (op.f + ' ' + op.input).trim() + says;
}
