// SPDX-License-Identifier: Apache-2.0
// Rates and times of the last minute.

function drawMetrics(view) {
  const all = Object.entries(view.seconds ?? {}).sort(([a], [b]) => a - b);
  if (!all.length) return h('p', {}, 'The first second is not over yet.');
  const end = all.at(-1)[0];
  const minute = all.map(([millis, values]) => ({age: Math.round((end - millis) / 1000), values})).filter(({age}) => age < 60);
  return [
    scrolling('Metrics', h('div', {class: 'charts'}, view.metrics.names.map(([name, unit], i) => drawChart(name, unit, minute.map(({age, values}) => [age, values[i]]))))),
    legend(['bar', `one second, up to ${seconds(+end + 1000, 0)} at the right`], ['p50, p99', 'the median time, and the 99th percentile'], 'Each chart has its own scale.'),
  ];
}

function drawChart(name, unit, points) {
  const top = Math.max(...points.map(([, value]) => value));
  // A second without a call has no time.
  const text = value => unit === 'ms' && !value ? 'none' : unit === 'bytes/s' ? `${bytes(value)}/s` : `${value} ${unit}`.trim();
  const bars = points.filter(([, value]) => value > 0).map(([age, value]) => `M${59.5 - age} 100v${-Math.max(2, 100 * value / top)}`);
  return h('div', {}, h('strong', {}, name), caption(`last: ${text(points.at(-1)[1])} · highest: ${text(top)}`),
    h('svg', {viewBox: '0 0 60 100', preserveAspectRatio: 'none', 'aria-hidden': 'true'}, h('path', {class: 'accent', 'stroke-width': 0.8, d: bars.join('')})));
}
