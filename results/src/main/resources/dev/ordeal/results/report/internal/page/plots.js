/** Throughput, latency and in-flight operations, on the time axis of the timeline. */
const plots = (() => {
  /** @type {uPlot[]} */
  const made = [];
  const shades = ['ok', 'fail', 'info', 'text'];

  /**
   * Shades the fault windows behind the curves.
   * @param {uPlot} plot
   */
  const bands = (plot) => {
    const {ctx, bbox} = plot;
    ctx.save();
    ctx.fillStyle = colour('fault');
    run.faults.filter((fault) => fault.bit).forEach((fault) => {
      const from = Math.max(bbox.left, plot.valToPos(fault.from / 1e6, 'x', true));
      const to = Math.min(bbox.left + bbox.width, plot.valToPos((fault.to ?? run.end) / 1e6, 'x', true));
      if (to > from) ctx.fillRect(from, bbox.top, to - from, bbox.height);
    });
    ctx.restore();
  };

  /**
   * Marks each recovery from a fault with its duration. If marks would overlap, only the slowest
   * recovery is drawn.
   * @param {string} what
   */
  const recoveries = (what) => /** @param {uPlot} plot */ (plot) => {
    const {ctx, bbox} = plot;
    const scale = window.devicePixelRatio || 1;
    const room = 52 * scale;
    /** @type {{x: number, text: string}[]} */
    const marks = [];
    run.recovery.filter((mark) => mark.what === what && mark.at >= view.from && mark.at <= view.to)
      .sort((a, b) => b.after - a.after)
      .forEach((mark) => {
        const x = plot.valToPos(mark.at / 1e6, 'x', true);
        if (marks.every((other) => Math.abs(other.x - x) > room)) marks.push({x, text: took(mark.after)});
      });
    ctx.save();
    ctx.fillStyle = colour('good');
    ctx.textAlign = 'left';
    ctx.textBaseline = 'alphabetic';
    ctx.font = 11 * scale + 'px ui-monospace, monospace';
    marks.forEach(({x, text}) => {
      ctx.fillRect(x, bbox.top, 1.5 * scale, bbox.height);
      ctx.fillText(text, x + 3 * scale, bbox.top + 10 * scale);
    });
    ctx.restore();
  };

  /**
   * Draws the latency of each successful operation as a point, at most one per pixel.
   * @param {uPlot} plot
   */
  const points = (plot) => {
    const {ctx, bbox} = plot;
    const low = plot.posToVal(bbox.height / (window.devicePixelRatio || 1), 'y');
    const tall = bbox.height / Math.log(plot.posToVal(0, 'y') / low);
    const wide = bbox.width / (view.to - view.from);
    const taken = new Uint8Array(Math.ceil((bbox.width + 1) * (bbox.height + 1)));
    ctx.save();
    ctx.globalAlpha = 0.35;
    ctx.fillStyle = colour('ok');
    for (const op of operations) {
      if (op.begin > view.to) break;
      if (op.how !== 'ok' || op.end < view.from || op.end > view.to) continue;
      const x = Math.round((op.end - view.from) * wide);
      const y = Math.round(bbox.height - Math.log(Math.max(0.01, (op.end - op.begin) / 1000) / low) * tall);
      const place = y * (bbox.width + 1) + x;
      if (y < 0 || y > bbox.height || taken[place]) continue;
      taken[place] = 1;
      ctx.fillRect(bbox.left + x - 1, bbox.top + y - 1, 2, 2);
    }
    ctx.restore();
  };

  /**
   * Clips a curve to the visible area: the browser draws every dash, even off screen.
   * @param {uPlot} plot
   * @param {number} series
   * @param {number} first
   * @param {number} last
   */
  const inSight = (plot, series, first, last) => {
    const [times, values] = [plot.data[0], plot.data[series]];
    const [left, right] = [plot.bbox.left - 10, plot.bbox.left + plot.bbox.width + 10];
    /** @param {number} i */
    const place = (i) => ({
      x: plot.valToPos(times[i], 'x', true),
      y: plot.valToPos(/** @type {number} */ (values[i]), 'y', true),
    });
    /**
     * @param {number} x
     * @param {{x: number, y: number}} a
     * @param {{x: number, y: number}} b
     */
    const at = (x, a, b) => a.y + (b.y - a.y) * (x - a.x) / (b.x - a.x);
    const stroke = new Path2D();
    for (let i = first; i < last; i++) {
      if (values[i] === null || values[i + 1] === null) continue;
      const [a, b] = [place(i), place(i + 1)];
      if (b.x <= left || a.x >= right) continue;
      if (i === first || values[i - 1] === null || a.x < left) {
        stroke.moveTo(Math.max(left, a.x), a.x < left ? at(left, a, b) : a.y);
      }
      stroke.lineTo(Math.min(right, b.x), b.x > right ? at(right, a, b) : b.y);
    }
    return {stroke, fill: null, clip: null, band: null, flags: 0};
  };

  /**
   * Returns a formatter that appends a unit to the tick labels of an axis.
   * @param {string} unit
   * @returns {uPlot.Axis.DynamicValues}
   */
  const withUnit = (unit) => (_, ticks) =>
    ticks.map((tick) => tick === null ? null : (Number(tick.toPrecision(10)) + ' ' + unit).trim());

  /**
   * @param {string} title
   * @param {string} unit
   * @param {Exclude<keyof Run['plots'], 'time'>[]} curves
   * @param {{scale?: uPlot.Scale, points?: boolean, back?: string, shade?: number}} more
   */
  const add = (title, unit, curves, more) => {
    const axis = {stroke: () => colour('soft'), grid: {stroke: () => colour('line'), width: 1}, ticks: {stroke: () => colour('line')}};
    /** @type {uPlot.Options} */
    const options = {
      title,
      width: byId('plots').clientWidth,
      height: 150,
      padding: [8, 0, 0, 0],
      cursor: {sync: {key: 'run'}, drag: {x: true, y: false, setScale: false}},
      scales: {x: {time: false, range: () => [view.from / 1e6, view.to / 1e6]}, y: more.scale ?? {}},
      axes: [
        {...axis, values: withUnit('s')},
        {...axis, size: NAMES + 1, values: withUnit(unit), ...(more.scale ? {grid: {show: false}} : {})},
      ],
      series: [
        {label: 'time', value: (_, time) => time === null ? '' : time.toFixed(2) + ' s'},
        ...curves.map(/** @returns {uPlot.Series} */ (curve, i) => ({
          label: curve === 'open' ? 'in flight' : curve, stroke: () => colour(shades[more.shade ?? i]), width: 1.5, dash: i ? [6, 3 * i] : [],
          points: {show: false}, paths: inSight,
          value: (_, number) => number === null ? '' : number + ' ' + unit,
        })),
      ],
      hooks: {
        drawClear: [bands],
        draw: [...(more.points ? [points] : []), ...(more.back ? [recoveries(more.back)] : [])],
        setSelect: [(plot) => {
          if (plot.select.width < 4) return;
          const from = plot.posToVal(plot.select.left, 'x') * 1e6;
          const to = plot.posToVal(plot.select.left + plot.select.width, 'x') * 1e6;
          plot.setSelect({left: 0, width: 0, top: 0, height: 0}, false);
          show(from, to);
        }],
      },
    };
    /** @type {uPlot.AlignedData} */
    const data = [run.plots.time, ...curves.map((curve) => run.plots[curve])];
    made.push(new uPlot(options, data, byId('plots')));
  };

  return {
    make() {
      if (run.plots.time.length < 2) return;
      const isBack = run.recovery.length > 0;
      add('Throughput (operations/s) by result' + (isBack ? '; green: time from heal to 90 % of baseline' : ''),
        '/s', ['ok', 'fail', 'info'], {back: 'throughput'});
      add('Latency (ms) of successful operations' + (isBack ? '; green: time from heal to first success' : ''),
        'ms', ['p50', 'p99'], {scale: {distr: 3}, points: true, back: 'ok'});
      add('Operations in flight', '', ['open'], {shade: 3});
      const fit = () => made.forEach((plot) => plot.setSize({width: byId('plots').clientWidth, height: 150}));
      new ResizeObserver(fit).observe(byId('plots'));
      on(window.matchMedia('print'), 'change', fit);
    },
    draw() {
      made.forEach((plot) => plot.setScale('x', {min: view.from / 1e6, max: view.to / 1e6}));
    },
  };
})();
