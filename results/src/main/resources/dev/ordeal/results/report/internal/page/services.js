/** Shows a table of the services and links, with a column for each kind of fault. */
function listServices() {
  if (!run.services.length) return;
  const kinds = [...new Set(run.faults.map((fault) => fault.f))];
  /** @param {Fault[]} faults */
  const cell = (faults) => {
    if (!faults.length) return html('td', {});
    const confirmed = faults.filter((fault) => fault.bit).length;
    const title = faults.map((fault) => fault.seen).join('\n');
    const isBlamed = faults.some((fault) => fault.blamed);
    // Only a valid run shows that the system survived a fault.
    const kind = isBlamed ? ' invalid' : !confirmed ? ' inconclusive' : run.outcome === 'valid' ? ' valid' : '';
    return html('td', {}, html('span', {class: 'cell' + kind, title},
      (isBlamed ? '✗ ' : '') + confirmed + ' of ' + faults.length));
  };
  /** @param {Run['services'][number]} one */
  const row = (one) => {
    const met = one.faults.map((at) => run.faults[at]);
    const cells = met.length
      ? kinds.map((kind) => cell(met.filter((fault) => fault.f === kind)))
      : [html('td', {colspan: Math.max(1, kinds.length), class: 'soft'}, 'met no fault')];
    return html('tr', {class: one.isLink ? 'link' : 'service'},
      html('td', {}, one.name), html('td', {class: 'soft'}, one.about), ...cells);
  };
  byId('services').replaceChildren(
    html('tr', {}, ...['service or link', '', ...kinds].map((name) => html('th', {}, name))),
    ...run.services.map(row));
  byId('topology').removeAttribute('hidden');
}
