// The live charts. Nodes report totals, so each point is the difference between two samples.
import {byId, count, duration, show, sum} from './view.js';

const MIN_WINDOW_MILLIS = 60_000;
const MAX_WINDOW_MILLIS = 600_000;
const COLORS = ['#3b6cf6', '#14b08a', '#f0a020', '#a368f0', '#e8557a', '#22aed1'];
const opened = Date.now();

Chart.defaults.color = '#7a87a1';
Chart.defaults.borderColor = '#7a87a122';
Chart.defaults.font.family = getComputedStyle(document.body).fontFamily;
Chart.defaults.font.size = 11;

function createChart(id, format, suggestedMax) {
  const time = millis => new Date(millis).toLocaleTimeString([], {hourCycle: 'h23'});
  return new Chart(byId(id), {
    type: 'line',
    options: {
      animation: false,
      maintainAspectRatio: false,
      interaction: {mode: 'nearest', axis: 'x', intersect: false},
      elements: {
        point: {radius: 0},
        line: {borderWidth: 2, fill: true, cubicInterpolationMode: 'monotone'},
      },
      scales: {
        x: {
          type: 'linear',
          grid: {display: false},
          ticks: {callback: time, maxTicksLimit: 8, maxRotation: 0, includeBounds: false},
        },
        y: {
          min: 0,
          suggestedMax,
          border: {display: false},
          ticks: {callback: value => value && format(value), maxTicksLimit: 5},
        },
      },
      plugins: {
        legend: {position: 'bottom', labels: {boxWidth: 12, boxHeight: 1}},
        tooltip: {
          callbacks: {
            title: ([point]) => time(point.parsed.x),
            label: point => `${point.dataset.label}: ${format(point.parsed.y)}`,
          },
        },
      },
    },
  });
}

/** Appends one point per line. A line without a value gets a gap. */
function append(chart, values, colorIndex) {
  const now = Date.now();
  const lines = chart.data.datasets;
  for (const label of values.keys()) {
    if (!lines.some(line => line.label === label)) {
      const color = COLORS[colorIndex(label) % COLORS.length];
      lines.push({label, data: [], borderColor: color, backgroundColor: `${color}12`});
    }
  }
  const min = now - Math.min(MAX_WINDOW_MILLIS, Math.max(MIN_WINDOW_MILLIS, now - opened));
  for (const line of lines) {
    const point = {x: now, y: values.get(line.label) ?? null};
    line.data = [...line.data.filter(({x}) => x >= min), point];
  }
  Object.assign(chart.options.scales.x, {min, max: now});
  chart.update();
}

/** Interpolates within a bucket, as Prometheus does. Returns null without statements. */
function percentile(percent, counts, bounds) {
  let rank = sum(counts) * percent / 100;
  for (const [i, inBucket] of counts.entries()) {
    if (inBucket > 0 && rank <= inBucket) {
      const lower = bounds[i - 1] ?? 0;
      return lower + ((bounds[i] ?? lower) - lower) * rank / inBucket;
    }
    rank -= inBucket;
  }
  return null;
}

const throughput = createChart('throughput', count, 10);
const latency = createChart('latency', duration, 0.001);
const lag = createChart('lag', duration, 0.01);
const knownNodes = new Set();
let previous = {};

/** Plots a response of /v1/database, and returns each node's statements per second. */
export function plot({nodes, statistics, latencyBoundsSeconds}) {
  const rates = new Map();
  let counts = [];
  for (const [name, now] of Object.entries(statistics)) {
    const before = previous[name];
    const added = before && now.latency.counts.map((n, i) => n - before.latency.counts[i]);
    // A restart resets a node's counters.
    if (added?.every(n => n >= 0) && now.clockMillis > before.clockMillis) {
      rates.set(name, sum(added) * 1000 / (now.clockMillis - before.clockMillis));
      counts = added.map((n, i) => n + (counts[i] ?? 0));
    }
  }
  previous = statistics;

  const times = new Map([50, 95, 99].map(percent =>
    [`p${percent}`, percentile(percent, counts, latencyBoundsSeconds)]));
  const lags = new Map(nodes
    .filter(node => ['replica', 'standby'].includes(node.role) && 'lag_millis' in node)
    .map(node => [node.name, node.lag_millis / 1000]));
  nodes.forEach(node => knownNodes.add(node.name));
  const nodeIndex = name => [...knownNodes].indexOf(name);
  append(throughput, rates, nodeIndex);
  append(latency, times, label => [...times.keys()].indexOf(label));
  append(lag, lags, nodeIndex);
  show('throughput-now', `${count(sum([...rates.values()]))} statements/s`);
  show('latency-now', times.get('p99') ? `p99 ${duration(times.get('p99'))}` : 'idle');
  show('lag-now', lags.size ? `max ${duration(Math.max(...lags.values()))}` : 'no replicas');
  return rates;
}
