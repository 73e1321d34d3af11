const LANE = 46;
const LEFT = 96;
const NAMED = LEFT - 8;
const TOP = 34;
const LETTER = 7.9;
const MOST_MET = 5;
const MOST_OTHERS = 2;
const MOST_SAID = 5;
const NEAR = 100000;
/** For how long after an operation the logs may show what became of its effect. */
const AFTERMATH = 5000000;

/**
 * Draws the witness of an anomaly. Events are ordered from left to right but not drawn to scale,
 * so that operations of milliseconds stay visible next to those of seconds.
 * @param {Anomaly} anomaly
 */
function drawViolation(anomaly) {
  const bars = anomaly.bars;
  const first = Math.min(...bars.map((bar) => bar.from));
  const last = Math.max(...bars.map((bar) => bar.to ?? bar.from));
  const all = run.faults.filter((f) => f.bit && f.from <= last && (f.to ?? Infinity) >= first);
  const faults = nearest(all, anomaly);
  const times = eventTimes(bars, faults, first, last);
  const lanes = [...new Set(bars.map((bar) => bar.process))];
  const place = places(times, bars);
  const width = Math.max(place(last), ...bars.map((bar) => place(bar.from) + label(bar).length * LETTER)) + 24;
  const height = TOP + lanes.length * LANE + 22;
  const picture = svg('svg', {width: width - NAMED, height, viewBox: `${NAMED} 0 ${width - NAMED} ${height}`});
  const named = Math.max(NAMED, ...lanes.map((process) => who(process).length * LETTER + 12));
  const names = svg('svg', {width: named, height, class: 'names'});
  // When each row of labels is free again. A fault that finds no row has only its tooltip.
  const rows = [-Infinity, -Infinity];
  for (const fault of faults) {
    const row = rows.findIndex((free) => free <= fault.from);
    const [area, name] = band(fault, place, first, last, width, height);
    picture.append(area);
    if (row >= 0) {
      rows[row] = fault.to ?? Infinity;
      name.setAttribute('dy', row + 'em');
      picture.append(name);
    }
  }
  if (all.length > faults.length) {
    names.append(svg('text', {x: 8, y: 13, class: 'soft'}, `+ ${all.length - faults.length} faults`,
      svg('title', {}, 'More faults occurred between these operations; see the timeline.')));
  }
  lanes.forEach((process, i) => {
    names.append(...lane(who(process), i, width));
    picture.append(...lane('', i, width));
  });
  bars.forEach((bar) => picture.append(barOf(bar, lanes.indexOf(bar.process), place, width, anomaly)));
  times.forEach((time) => picture.append(
    svg('text', {x: place(time), y: height - 6, class: 'soft'}, seconds(time))));
  const box = byId('picture');
  box.setAttribute('aria-label', anomaly.because);
  box.replaceChildren(names, picture);
  const violating = bars.filter((bar) => bar.breaks).pop();
  // Scroll to the violating bar, and show its whole label if there is room. An origin is at the left.
  box.scrollLeft = violating && !anomaly.origin
    ? Math.min(place(violating.from) - NAMED - 24,
      place(violating.from) + label(violating).length * LETTER - box.clientWidth)
    : 0;
}

/**
 * Returns the most relevant faults: the suspected ones, and the latest of the others.
 * @param {Fault[]} faults
 * @param {Anomaly} anomaly
 */
function nearest(faults, anomaly) {
  const met = blamed(anomaly);
  const others = faults.filter((fault) => !met.includes(fault)).slice(-MOST_OTHERS);
  return faults.filter((fault) => met.includes(fault) || others.includes(fault));
}

/**
 * Returns the faults that may have lost the data, and those that overlapped an operation.
 * @param {Anomaly} anomaly
 */
function blamed(anomaly) {
  const met = metBy(anomaly.bars);
  return run.faults.filter((fault) => anomaly.suspects.includes(fault.from) || met.includes(fault));
}

/** @param {Bar[]} bars */
function metBy(bars) {
  return run.faults.filter((fault) => fault.bit && bars.some((bar) =>
    fault.from <= (bar.to ?? Infinity) && (fault.to ?? Infinity) >= bar.from)).slice(0, MOST_MET);
}

/**
 * Returns the few log lines that are nearest to the origin of an anomaly, or else to its violation.
 * Stack frames, phase timings and metrics are used only if there are no other lines.
 * @param {Anomaly} anomaly
 */
function said(anomaly) {
  const bars = anomaly.bars;
  if (!bars.length) return [];
  const breaks = bars.filter((bar) => bar.breaks).pop() ?? bars[0];
  const moment = anomaly.origin ? anomaly.origin.to : breaks.from;
  const until = anomaly.origin ? Math.max(moment, ...anomaly.suspects) + AFTERMATH : Infinity;
  const all = linesIn(Math.min(...bars.map((bar) => bar.from)) - NEAR, Math.min(until, (breaks.to ?? breaks.from) + NEAR));
  const told = all.filter((line) => !/^-- close$|^\\tat |\b(phase|figure) \S+ (took|was) /.test(line.text));
  return (told.length ? told : all)
    .sort((a, b) => Math.abs(a.time - moment) - Math.abs(b.time - moment))
    .slice(0, MOST_SAID)
    .sort((a, b) => a.time - b.time)
    .map((line) => `${seconds(line.time)} ${line.node} ${line.text}`);
}

/**
 * Returns the times that get their own x coordinate.
 * @param {Bar[]} bars
 * @param {Fault[]} faults
 * @param {number} first
 * @param {number} last
 */
function eventTimes(bars, faults, first, last) {
  const inside = faults.flatMap((f) => [f.from, f.to]).filter((t) => t !== null).filter((t) => t > first && t < last);
  const all = bars.flatMap((bar) => [bar.from, bar.to ?? bar.from]).concat(inside);
  return [...new Set(all)].sort((a, b) => a - b);
}

/**
 * Assigns an x coordinate to each time, leaving enough room for the labels.
 * @param {number[]} times
 * @param {Bar[]} bars
 * @returns {(time: number) => number}
 */
function places(times, bars) {
  /** @type {Map<number, number>} */
  const least = new Map();
  /** @type {Map<number, number>} */
  const x = new Map();
  let at = LEFT;
  for (const time of times) {
    at = Math.max(at, least.get(time) ?? 0);
    x.set(time, at);
    for (const bar of bars.filter((one) => one.from === time)) {
      const next = bars.find((one) => one.process === bar.process && one.from > time);
      if (next) {
        const room = at + label(bar).length * LETTER + 14;
        least.set(next.from, Math.max(least.get(next.from) ?? 0, room));
      }
    }
    at += seconds(time).length * LETTER + 10;
  }
  return (time) => x.get(time) ?? LEFT;
}

/** @param {Bar} bar */
function label(bar) {
  return words({f: bar.f, input: bar.input, output: bar.output ?? '', how: bar.end ?? 'info'});
}

/**
 * @param {Fault} fault
 * @param {(time: number) => number} place
 * @param {number} first
 * @param {number} last
 * @param {number} width
 * @param {number} height
 */
function band(fault, place, first, last, width, height) {
  const from = fault.from > first ? place(fault.from) : NAMED;
  const to = fault.to !== null && fault.to < last ? place(fault.to) : width;
  const text = fault.f + ' ' + fault.text;
  const letters = Math.max(4, Math.floor((to - from - 6) / 6.7));
  const shown = text.length > letters ? text.slice(0, letters - 1) + '…' : text;
  return [
    svg('rect', {x: from, y: 0, width: Math.max(2, to - from), height: height - 18, class: 'band'},
      svg('title', {}, text)),
    svg('text', {x: from + 4, y: 13, class: 'soft'}, shown),
  ];
}

/**
 * @param {string} name
 * @param {number} i
 * @param {number} width
 */
function lane(name, i, width) {
  const y = TOP + i * LANE + 30;
  return [
    svg('line', {x1: 0, x2: width, y1: y + 12, y2: y + 12, class: 'lane'}),
    svg('text', {x: 8, y: y + 2}, name),
  ];
}

/**
 * @param {Bar} bar
 * @param {number} i
 * @param {(time: number) => number} place
 * @param {number} width
 * @param {Anomaly} anomaly
 */
function barOf(bar, i, place, width, anomaly) {
  const x = place(bar.from);
  const y = TOP + i * LANE + 20;
  const end = bar.to === undefined ? width - 8 : place(bar.to);
  const kind = 'bar ' + (bar.end ?? 'info') + (bar.breaks ? ' breaks' : '');
  const group = svg('g', {'data-process': bar.process, tabindex: 0, role: 'button',
    'aria-label': `${who(bar.process)}, ${seconds(bar.from)}: ${label(bar)}` + (bar.breaks ? ', violating operation' : '')},
    svg('rect', {x, y, width: Math.max(6, end - x - 3), height: 12, rx: 2, class: kind}),
    svg('text', {x, y: y - 5, class: bar.breaks ? 'bad' : ''}, label(bar)),
    svg('title', {}, label(bar) + (bar.breaks ? '\n' + anomaly.name + ': ' + anomaly.because : '')));
  const choose = () => select(operations.findIndex((op) => op.at === bar.at));
  on(group, 'click', choose);
  on(group, 'keydown', (event) => {
    if (event.key === 'Enter') choose();
  });
  return group;
}

/**
 * Highlights the operations of the processes that a sentence names, while it is hovered.
 * @param {Element} sentence
 */
function lights(sentence) {
  const named = (sentence.textContent.match(/\bp\d+\b/g) ?? []).map((name) => name.slice(1));
  /** @param {boolean} on */
  const light = (on) => document.querySelectorAll('#picture g').forEach((group) =>
    group.classList.toggle('lit', on && named.includes(group.getAttribute('data-process') ?? '')));
  on(sentence, 'pointerenter', () => light(true));
  on(sentence, 'pointerleave', () => light(false));
  return sentence;
}

/**
 * Shows one anomaly: its diagram, its step-by-step argument and its meaning.
 * @param {number} i
 */
function showAnomaly(i) {
  const anomaly = run.anomalies[i];
  byId('picture').toggleAttribute('hidden', !anomaly.bars.length);
  if (anomaly.bars.length) drawViolation(anomaly);
  drawCycle(anomaly);
  const [sentence, ...quoted] = anomaly.because.split('\n');
  byId('reason').replaceChildren(sentence, html('small', {}, quoted.join('\n')));
  byId('argument').replaceChildren(...anomaly.argument.map((step) => lights(html('li', {}, step))));
  const faults = blamed(anomaly).map((fault) => fault.f + ' ' + fault.text + ', from ' + seconds(fault.from)
    + (fault.to === null ? ' onwards' : ' to ' + seconds(fault.to)));
  describe('meaning', [['guarantee', run.promise], ['meaning', anomaly.meaning], ['hint', anomaly.hint ?? ''],
    ['usual cause', anomaly.causes],
    ['culprit', anomaly.culprit], ['suspect', anomaly.suspect],
    ['faults then', faults.join('\n')], ['node logs', said(anomaly).join('\n')]]);
  document.querySelectorAll('#anomalies button').forEach((button) =>
    button.setAttribute('aria-pressed', String(button.textContent === anomaly.name)));
}
