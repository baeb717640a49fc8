// SPDX-License-Identifier: Apache-2.0
// Rates and times of the last minute.

const METRIC_WIDTH = 370;
const METRIC_GAP = 20;

function drawMetrics(view) {
  const charts = Object.values(view.metrics ?? {});
  if (!charts.length) return h('p', {}, 'The first second is not over yet.');
  const room = $('picture').clientWidth - METRIC_GAP; // a scroll bar may take some
  const columns = Math.max(1, Math.floor(room / METRIC_WIDTH));
  const width = Math.floor((room + METRIC_GAP) / columns) - METRIC_GAP;
  return [
    scrolling('Metrics', h('div', {class: 'charts'}, charts.map(chart => drawTimeSeries(chart, {width, height: 128})))),
    legend(['bar', 'one second'], ...[SIGNS.FAULT, SIGNS.HEALED, SIGNS.LEADER].map(signEntry), ['p50, p99', 'the median time, and the 99th percentile'], ['max', 'the highest value of this minute']),
  ];
}
