// The hour of metric samples that the server keeps, and the panels of charts that show it.

import {Chart} from './chart.js';
import {element} from './dom.js';
import {get} from './server.js';

const HOUR = 3_600_000;
const RANGES = [[300_000, '5 min'], [900_000, '15 min'], [HOUR, '1 hour']];
const TIMEOUT_MILLIS = 8000;

/** The series, title and unit of each chart. The overview shows the first six. */
export const CHARTS = [
  ['packets_received', 'Requests per second'],
  ['updatelatency', 'Write latency (mean)', 'ms'],
  ['fsynctime', 'Log fsync time (mean)', 'ms'],
  ['num_alive_connections', 'Connections'],
  ['znode_count', 'Znodes'],
  ['heap_used', 'Heap used', 'bytes'],
  ['readlatency', 'Read latency (mean)', 'ms'],
  ['outstanding_requests', 'Outstanding requests'],
  ['bytes_received_count', 'Received per second', 'bytes'],
  ['approximate_data_size', 'Data size', 'bytes'],
  ['watch_count', 'Watches, as mntr counts them'],
  ['ephemerals_count', 'Ephemeral znodes'],
  ['open_file_descriptor_count', 'Open file descriptors'],
];

export class Samples {
  constructor() {
    this.times = [];
    this.series = {};
    this.interval = 0;
    this.clockOffset = 0;
  }

  /** The current time on the server's clock. */
  get now() {
    return Date.now() + this.clockOffset;
  }

  async load() {
    const response = await get('charts', {since: this.times.at(-1) ?? 0}, TIMEOUT_MILLIS);
    // After the server's clock was set back, the samples in its future would hide all new ones.
    const keep = time => time > response.now - HOUR && time <= response.now;
    const times = [...this.times, ...response.times];
    for (const [name, values] of Object.entries(response.series)) {
      this.series[name] = [...this.series[name] ?? [], ...values].filter((_, index) => keep(times[index]));
    }
    this.times = times.filter(keep);
    this.interval = response.interval;
    this.clockOffset = response.now - Date.now();
  }
}

export class ChartPanel {
  constructor(samples, charts) {
    this.samples = samples;
    this.charts = new Map(charts.map(([name, title, unit]) => [name, new Chart(title, unit)]));
    this.marks = [];
    this.legend = element('small', {class: 'legend', hidden: true}, 'election');
    this.buttons = new Map(RANGES.map(([millis, label]) => [millis, element('button', {click: () => {
      this.range = millis;
      this.show(this.marks);
    }}, label)]));
    this.box = element('section', {},
      element('div', {class: 'heading'}, element('h2', {}, 'This server'), this.legend,
        element('div', {class: 'segments', role: 'group', 'aria-label': 'Time range'}, [...this.buttons.values()])),
      element('div', {class: 'charts'}, [...this.charts.values()].map(chart => chart.box)));
  }

  /** @param marks the times of elections */
  show(marks) {
    this.marks = marks;
    const {times, series, interval, now} = this.samples;
    // Until the user chooses, the range is the shortest one that holds all samples.
    const range = this.range ?? RANGES.map(([millis]) => millis).find(millis => millis >= now - (times[0] ?? now)) ?? HOUR;
    for (const [millis, button] of this.buttons) {
      button.setAttribute('aria-pressed', String(millis === range));
    }
    this.legend.hidden = !marks.some(time => time >= now - range);
    for (const [name, chart] of this.charts) {
      chart.show({times, values: series[name] ?? [], interval, from: now - range, to: now, marks});
    }
  }
}
