// SPDX-License-Identifier: Apache-2.0
// Draws the charts that PageCharts.java writes. A position is in thousandths of its axis. One unit of a drawing is one pixel, so text keeps its size.
/* global h, SIGNS */
/* exported drawTimeSeries, drawLoadCharts */

/** @typedef {[position: number, label: string]} Labelled */
/** @typedef {{tone: string, latest: string, peak: string, bars?: Record<string, number>}} ChartCurve the bars are heights by second */
/** @typedef {[second: number, sign: string, tone: string, label: string]} ChartMark */
/** @typedef {{title: string, last: number, span: number, x: Labelled[], y: Labelled[], curves: Record<string, ChartCurve>, marks: ChartMark[]}} TimeSeriesChart */
/** @typedef {{name: string, size: string, p50: Labelled, p99: Labelled, bars: number[]}} ChartSample */
/** @typedef {{title: string, logarithmic: boolean, x: Labelled[], samples: ChartSample[]}} DistributionChart */

/** @typedef {{name: string, says: string, failed: string, dots: number[], median: Labelled | [], interval: number[]}} DotPlotRow */
/** @typedef {{title: string, progress: string, logarithmic: boolean, x: Labelled[], rows: DotPlotRow[]}} DotPlotChart */

/** The most that a character of a label needs. */
const CHART_CHARACTER = 7.5;
const CHART_LINE = 18;
/** The room at the left of a time series, for the labels of its values. */
const CHART_GUTTER = 56;
const CHART_MARGIN = 20;

/**
 * Returns a function that writes the labels of one row. It leaves out a label that would touch an earlier one, or leave the row.
 * @param {number} y
 * @param {number} width
 * @returns {(left: number, text: string, tone: string, side?: string) => Tree | false} a label stands `before` or `after` its subject, or else in the middle
 */
function chartLabelRow(y, width) {
  /** @type {number[][]} */
  const taken = [];
  return (left, text, tone, side = '') => {
    const right = left + chartLabelWidth(text);
    if (left < 0 || right > width || taken.some(([from, to]) => left < to && from < right)) return false;
    taken.push([left, right]);
    return h('text', {x: side === 'after' ? left + 2 : side === 'before' ? right - 2 : (left + right) / 2, y, class: `${tone} ${side}`}, text);
  };
}

/** @param {string} text */
const chartLabelWidth = text => Math.max(14, Math.ceil(text.length * CHART_CHARACTER) + 2);

/**
 * The ticks of a level axis, with a grid line from `top` down to each.
 * @param {Labelled[]} ticks
 * @param {(position: number) => number} x
 * @param {{top: number, bottom: number, width: number}} box
 */
function drawChartAxis(ticks, x, {top, bottom, width}) {
  const label = chartLabelRow(bottom + CHART_LINE - 2, width);
  return [
    h('path', {class: 'grid-line', d: ticks.map(([at]) => `M${x(at)} ${top}V${bottom + 4}`).join('')}),
    [...ticks].reverse().map(([at, text]) => label(Math.round(x(at) - chartLabelWidth(text) / 2), text, 'dim')),
  ];
}

/**
 * All signs come before all words. A sign that has no room moves to the right.
 * @param {ChartMark[]} marks
 * @param {(second: number) => number} x
 * @param {{top: number, bottom: number, width: number}} box
 */
function drawChartMarks(marks, x, {top, bottom, width}) {
  const label = chartLabelRow(top - 5, width);
  let free = 0;
  const signs = marks.map(([second, sign, tone, words]) => {
    const left = Math.max(free, Math.round(x(second) - chartLabelWidth(sign) / 2));
    free = left + chartLabelWidth(sign);
    return {left, right: free, tone, words, drawn: label(left, sign, tone)};
  });
  return [
    marks.map(([second, , tone]) => h('path', {class: `${tone} mark-line`, d: `M${x(second)} ${top}V${bottom}`})),
    signs.map(({left, right, tone, words, drawn}) => drawn && [drawn, words && (label(right, words, tone, 'after') || label(left - chartLabelWidth(words), words, tone, 'before'))]),
  ];
}

/**
 * @param {string} title
 * @param {Child} figures
 * @param {{width: number, height: number, marked?: boolean, says: string}} drawing
 * @param {Child[]} shapes
 */
const chartFigure = (title, figures, {width, height, marked, says}, ...shapes) => h('figure', {class: `chart ${marked ? 'highlight' : ''} ${width < 560 ? 'narrow' : ''}`},
  h('figcaption', {}, h('strong', {}, marked && `${SIGNS.MARK.glyph} `, title), figures),
  h('svg', {width, height, viewBox: `0 0 ${width} ${height}`, role: 'img', 'aria-label': says}, shapes));

/**
 * The first curve has solid bars, and the second one pale bars.
 * @param {TimeSeriesChart} chart
 * @param {{width: number, height: number, marked?: boolean, note?: string}} size
 */
function drawTimeSeries(chart, {width, height, marked, note}) {
  const box = {top: CHART_LINE + 4, bottom: height - CHART_LINE - 2, width};
  const plot = width - CHART_GUTTER - CHART_MARGIN;
  const x = (/** @type {number} */ position) => CHART_GUTTER + plot * position / 1000;
  const y = (/** @type {number} */ position) => box.bottom - (box.bottom - box.top) * position / 1000;
  const column = (/** @type {number} */ second) => x(1000 * (second - chart.last + chart.span - 0.5) / chart.span);
  const curves = Object.values(chart.curves);
  const says = [chart.title, ...curves.map(curve => `${curve.latest} ${curve.peak}`), ...chart.marks.map(([second, , , words]) => `${words} ${chart.last - second} s ago`)].join('; ');
  const figures = curves.map(({tone, latest, peak}, i) =>
    h('span', {}, curves.length > 1 && h('i', {class: `${tone} swatch ${i ? 'pale' : ''}`}), h('b', {}, latest), peak && h('span', {class: 'dim'}, ` ${peak}`)));
  return chartFigure(chart.title, [note && h('span', {}, note), figures], {width, height, marked, says},
    h('path', {class: 'grid-line', d: chart.y.map(([at]) => `M${x(0)} ${y(at)}H${x(1000)}`).join('')}),
    chart.y.map(([at, text]) => h('text', {x: CHART_GUTTER - 5, y: y(at) + 4, class: 'dim value'}, text)),
    drawChartAxis(chart.x, x, {...box, top: box.bottom}),
    drawChartMarks(chart.marks, column, box),
    curves.map(({tone, bars = {}}, i) => h('path', {class: `${tone} bars ${i ? 'pale' : ''}`, 'stroke-width': 0.85 * plot / chart.span,
      d: Object.entries(bars).map(([second, value]) => `M${column(+second).toFixed(1)} ${box.bottom}V${Math.min(box.bottom - 2, y(value)).toFixed(1)}`).join('')})).reverse());
}

/**
 * Each sample has three rows: its name, its histogram on a line from p50 to p99, and their labels.
 * @param {DistributionChart} chart
 * @param {{width: number, marked?: boolean}} size
 */
function drawDistribution(chart, {width, marked}) {
  const beside = width >= 600;
  const left = beside ? 190 : CHART_MARGIN + 8;
  const rowHeight = beside ? 58 : 70;
  const bottom = chart.samples.length * rowHeight;
  const x = (/** @type {number} */ position) => left + (width - left - CHART_MARGIN - 8) * position / 1000;
  const rows = chart.samples.map(({name, size, p50, p99, bars}, i) => {
    const base = (i + 1) * rowHeight - CHART_LINE - 4;
    const step = 1000 / bars.length;
    const histogram = (/** @type {boolean} */ tail) => h('path', {class: `bars ${tail ? 'warn' : 'dim'}`, 'stroke-width': 0.85 * (x(step) - x(0)),
      d: bars.map((value, at) => value && (at + 1) * step > p99[0] === tail ? `M${x((at + 0.5) * step).toFixed(1)} ${base}v${-Math.max(2, value * 0.03).toFixed(1)}` : '').join('')});
    const [width50, width99] = [p50, p99].map(([, text]) => chartLabelWidth(text));
    const left99 = Math.round(Math.min(width - width99, Math.max(width50, x(p99[0]))));
    const label = chartLabelRow(base + CHART_LINE, width);
    return [
      h('text', {x: 0, y: beside ? base - 8 : base - 35, class: 'name'}, name, !beside && size && h('tspan', {class: 'dim'}, ` · ${size}`)),
      beside && h('text', {x: 0, y: base + 9, class: 'name dim'}, size),
      histogram(false), histogram(true),
      h('path', {class: 'range', d: `M${x(p50[0])} ${base}v8m0 -4H${x(p99[0])}m0 -4v8`}),
      label(left99, p99[1], 'warn', 'after'),
      label(Math.max(0, Math.min(left99, Math.round(x(p50[0]))) - width50), p50[1], 'plain', 'before'),
    ];
  });
  const says = [chart.title, ...chart.samples.map(({name, p50, p99}) => `${name}: ${p50[1]}, ${p99[1]}`)].join('; ');
  return chartFigure(chart.title, chart.logarithmic && h('span', {class: 'dim'}, 'logarithmic scale'), {width, height: bottom + CHART_LINE + 2, marked, says},
    drawChartAxis(chart.x, x, {top: beside ? 0 : bottom, bottom, width}),
    h('path', {class: 'grid-line', d: `M${x(0)} ${bottom}H${x(1000)}`}),
    rows);
}

/**
 * Each variant has its name and its median, a dot for each trial, and below them the interval of the median.
 * @param {DotPlotChart} chart
 * @param {{width: number, marked?: boolean}} size
 */
function drawDotPlot(chart, {width, marked}) {
  const beside = width >= 600;
  const left = beside ? 190 : CHART_MARGIN + 8;
  const rowHeight = beside ? 40 : 50;
  const bottom = chart.rows.length * rowHeight;
  const x = (/** @type {number} */ position) => (left + (width - left - CHART_MARGIN - 8) * position / 1000).toFixed(1);
  const rows = chart.rows.map(({name, failed, dots, median: [middle, label], interval: [low, high]}, i) => {
    const base = (i + 1) * rowHeight - 8;
    return [
      h('text', {x: 0, y: base - (beside ? 10 : 27), class: 'name'}, name, label && h('tspan', {class: 'dim'}, ` · ${label}`), failed && h('tspan', {class: 'bad'}, ` · ${failed}`)),
      h('path', {class: 'dots plain', d: dots.map((at, n) => `M${x(at)} ${base - 11 - n % 3 * 4}h0`).join('')}),
      middle !== undefined && h('path', {class: 'range', d: `M${x(middle)} ${base - 6}v12${low === undefined ? '' : `M${x(low)} ${base - 3}v6m0 -3H${x(high)}m0 -3v6`}`}),
    ];
  });
  const figures = h('span', {class: 'dim'}, `${chart.progress}; dots: trials; below them: the median${chart.logarithmic ? '; logarithmic scale' : ''}`);
  return chartFigure(`Experiment: ${chart.title}`, figures, {width, height: bottom + CHART_LINE + 2, marked, says: chart.rows.map(row => row.says).join('; ')},
    drawChartAxis(chart.x, position => +x(position), {top: beside ? 0 : bottom, bottom, width}),
    h('path', {class: 'grid-line', d: `M${x(0)} ${bottom}H${x(1000)}`}),
    rows);
}

/**
 * The charts beside a card, as in LoadLine.java: that of `users` while they run, and the results of `bench` or an experiment unless the card marks something else.
 * @param {{loadCharts?: {users?: TimeSeriesChart, retrying?: string, latencies?: DistributionChart, experiment?: DotPlotChart}}} view
 * @param {boolean} marked the card marks nothing, so the chart is its highlight
 */
function drawLoadCharts({loadCharts: {users, retrying, latencies, experiment} = {}}, marked) {
  const width = () => document.getElementById('picture')?.clientWidth || innerWidth - 40;
  return [
    users && drawTimeSeries(users, {width: width(), height: 150, marked, note: retrying}),
    marked && (experiment ? drawDotPlot(experiment, {width: width(), marked}) : latencies && drawDistribution(latencies, {width: width(), marked})),
  ];
}
