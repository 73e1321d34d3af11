/**
 * Draws a dependency cycle. Each transaction is above the one that it must precede, each arrow
 * gives the reason, and the last arrow leads back to the first transaction.
 * @param {Anomaly} anomaly
 */
function drawCycle(anomaly) {
  const steps = anomaly.cycle;
  const bars = steps.map((step) => anomaly.bars.find((bar) => bar.at === step.at));
  const box = byId('cycle');
  box.toggleAttribute('hidden', !steps.length);
  box.replaceChildren(
    html('h3', {}, 'Dependency cycle: no serial order exists'),
    html('ol', {}, ...steps.map((step, i) => html('li', {},
      transaction(step, bars[i]),
      html('p', {class: 'why'}, i + 1 < steps.length ? '↓ ' : '↩ ', html('b', {}, step.reason), ' — ' + step.because,
        i + 1 < steps.length ? '' : ', which closes the cycle')))));
}

/**
 * @param {CycleStep} step
 * @param {Bar | undefined} bar
 */
function transaction(step, bar) {
  const button = html('button', {type: 'button'}, ...(bar
    ? [html('b', {}, who(bar.process)), ' ' + label(bar)]
    : ['operation ' + step.at]));
  on(button, 'click', () => select(operations.findIndex((op) => op.at === step.at)));
  return button;
}
