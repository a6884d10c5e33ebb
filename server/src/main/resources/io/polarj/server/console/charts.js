// The charts of the recorded samples. A dashed line marks each change of the primary.
import {history} from './history.js';
import {byId, bytes, count, duration, percent, show, sum} from './view.js';

const HOUR_MILLIS = 3_600_000;
const SAMPLE_MILLIS = 5000;
const MINUTE_MILLIS = 60_000;
const MISSED_SAMPLES_PER_GAP = 3;
const TICK_MINUTES = [2, 15, 120, 360];
const COLORS = ['#3b6cf6', '#14b08a', '#f0a020', '#a368f0', '#e8557a', '#22aed1'];
const FIXED_COLORS = {p50: 0, p95: 1, p99: 2, used: 0, size: 2};
const MARKERS = {FAILOVER: '#e8557a', SWITCHOVER: '#7a87a1'};

const all = lines => Object.values(lines);
const times = ratio => `${ratio.toFixed(1)}×`;

/** `headline` sums up the newest sample. The axis spans at least `bottom` to `top`. */
const CHARTS = {
  throughput: {format: count, top: 10, headline: lines => count(sum(all(lines)))},
  latency: {format: duration, logarithmic: true, headline: ({p99}) => `p99 ${duration(p99)}`},
  lag: {format: duration, top: 0.01, headline: lines => `max ${duration(Math.max(...all(lines)))}`},
  connections: {format: count, top: 4, headline: lines => count(sum(all(lines)))},
  cpu: {format: percent, top: 0.2, headline: lines => `${percent(sum(all(lines)))} of a core`},
  memory: {format: bytes, binary: true, headline: lines => bytes(sum(all(lines)))},
  cache: {
    format: percent, bottom: 0.9, top: 1,
    headline: lines => `min ${percent(Math.min(...all(lines)))}`,
  },
  columns: {format: bytes, binary: true, top: 1 << 20, headline: lines => bytes(sum(all(lines)))},
  columnHits: {format: percent, top: 1, headline: lines => `min ${percent(Math.min(...all(lines)))}`},
  volume: {format: bytes, binary: true, headline: ({used, size}) => `${percent(used / size)} used`},
  levels: {format: bytes, binary: true, headline: lines => bytes(sum(all(lines)))},
  compression: {format: times, top: 4, headline: ({ratio}) => times(ratio)},
  debt: {format: bytes, binary: true, headline: ({debt}) => bytes(debt)},
  amplification: {format: times, top: 4, headline: ({ratio}) => times(ratio)},
};

Chart.defaults.color = '#7a87a1';
Chart.defaults.borderColor = '#7a87a122';
Chart.defaults.font.family = getComputedStyle(document.body).fontFamily;
Chart.defaults.font.size = 11;

const time = (millis, timeStyle) =>
  new Date(millis).toLocaleTimeString([], {hourCycle: 'h23', timeStyle});

const markers = {
  id: 'markers',
  beforeDatasetsDraw({ctx, chartArea, scales: {x}}) {
    ctx.save();
    ctx.setLineDash([4, 3]);
    for (const {kind, millis} of history.events) {
      if (kind in MARKERS && millis >= x.min) {
        ctx.strokeStyle = MARKERS[kind];
        ctx.beginPath();
        ctx.moveTo(x.getPixelForValue(millis), chartArea.top);
        ctx.lineTo(x.getPixelForValue(millis), chartArea.bottom);
        ctx.stroke();
      }
    }
    ctx.restore();
  },
};

/** Puts the ticks on round local times. */
function roundTimes(axis) {
  const step = TICK_MINUTES[byId('period').selectedIndex] * MINUTE_MILLIS;
  const offset = new Date().getTimezoneOffset() * MINUTE_MILLIS;
  const first = Math.ceil((axis.min - offset) / step) * step + offset;
  const length = Math.floor((axis.max - first) / step) + 1;
  axis.ticks = Array.from({length}, (_, i) => ({value: first + i * step}));
}

function powersOfTen(axis) {
  axis.ticks = axis.ticks.filter(({value}) => /^1e/.test(value.toExponential()));
}

function createChart(id, {format, bottom = 0, top, logarithmic}) {
  return new Chart(byId(id), {
    type: 'line',
    plugins: [markers],
    options: {
      animation: false,
      maintainAspectRatio: false,
      parsing: false,
      interaction: {mode: 'nearest', axis: 'x', intersect: false},
      elements: {point: {radius: 0}, line: {borderWidth: 1.5}},
      scales: {
        x: {
          type: 'linear',
          grid: {display: false},
          afterBuildTicks: roundTimes,
          ticks: {callback: millis => time(millis, 'short'), maxRotation: 0},
        },
        y: {
          ...logarithmic
            ? {type: 'logarithmic', afterBuildTicks: powersOfTen,
              suggestedMin: 1e-4, suggestedMax: 1e-2}
            : {suggestedMin: bottom, suggestedMax: top},
          border: {display: false},
          ticks: {callback: value => value && format(value), maxTicksLimit: 6},
        },
      },
      plugins: {
        legend: {position: 'bottom', labels: {boxWidth: 12, boxHeight: 1}},
        tooltip: {
          callbacks: {
            title: ([point]) => time(point.parsed.x, 'medium'),
            label: point => `${point.dataset.label}: ${format(point.parsed.y)}`,
          },
        },
      },
    },
  });
}

const charts = Object.entries(CHARTS).map(([id, style]) => [id, style, createChart(id, style)]);

/** The points of one line, interrupted where nothing was recorded. */
function points(samples, chart, label, intervalMillis) {
  return samples.flatMap(({millis, charts: values}, i) => {
    const point = {x: millis, y: values[chart]?.[label] ?? null};
    const gap = millis - samples[i - 1]?.millis > MISSED_SAMPLES_PER_GAP * intervalMillis;
    return gap ? [{x: millis - 1, y: null}, point] : [point];
  });
}

function line(label, data, colorIndex) {
  const color = COLORS[colorIndex % COLORS.length];
  const alone = i => (data[i - 1]?.y ?? null) === null && (data[i + 1]?.y ?? null) === null;
  return {
    label,
    data,
    borderColor: color,
    backgroundColor: color,
    pointRadius: ({dataIndex}) => alone(dataIndex) ? 1 : 0,
  };
}

/** The values of the newest sample, or none if recording has stopped. */
export function current() {
  const sample = history.samples.at(-1);
  const fresh = history.nowMillis - sample?.millis < MISSED_SAMPLES_PER_GAP * SAMPLE_MILLIS;
  return fresh ? sample.charts : {};
}

export function plot() {
  const period = Number(byId('period').value);
  const min = history.nowMillis - period;
  const [source, interval] =
    period > HOUR_MILLIS ? [history.minutes, MINUTE_MILLIS] : [history.samples, SAMPLE_MILLIS];
  const samples = source.filter(sample => sample.millis >= min);
  const labels = (id, from) =>
    [...new Set(from.flatMap(sample => Object.keys(sample.charts[id] ?? {})))].sort();
  const nodes = labels('connections', samples);
  for (const [id, {headline, binary}, chart] of charts) {
    const hidden = chart.data.datasets.filter((_, i) => !chart.isDatasetVisible(i));
    chart.data.datasets = labels(id, samples).map(label => ({
      ...line(label, points(samples, id, label, interval),
        FIXED_COLORS[label] ?? (nodes.includes(label) ? nodes.indexOf(label) : nodes.length)),
      hidden: hidden.some(other => other.label === label),
    }));
    const {x, y} = chart.options.scales;
    Object.assign(x, {min, max: history.nowMillis});
    if (binary) {
      const peak = Math.max(1024, ...samples.flatMap(sample => all(sample.charts[id] ?? {})));
      y.ticks.stepSize = 2 ** Math.ceil(Math.log2(peak / 4));
    }
    chart.update();
    show(`${id}-now`, current()[id] ? headline(current()[id]) : '–');
  }
}
