// The Metrics view: all charts, and a filterable list of all metrics.

import {element, told} from './dom.js';
import {get} from './server.js';
import {numberColumn, Table, textColumn} from './table.js';

export class MetricsView {
  /** @param charts the element with the charts */
  constructor(box, charts) {
    this.filter = element('input', {
      type: 'search', 'aria-label': 'Filter metrics', placeholder: 'Filter; also finds zeros', input: () => this.list(),
    });
    this.all = new Table('Metrics', [
      textColumn('Name', 'name', {class: 'mono text'}), numberColumn('Value', 'value', String), textColumn('Description', 'meaning', {class: 'wide kind secondary'}),
    ], 'No metric matches.');
    this.last = {metrics: []};
    this.details = element('details', {toggle: () => told(() => this.load()), id: 'numbers'},
      element('summary', {}, 'All metrics'), this.filter, this.all.box);
    box.append(charts, this.details);
  }

  async load() {
    if (this.details.open) {
      this.last = await get('metrics');
      this.list();
    }
  }

  list() {
    const wanted = this.filter.value.toLowerCase();
    this.all.show(this.last.metrics.flatMap(({values, meaning}) => Object.entries(values)
      .filter(([name, value]) => wanted ? name.toLowerCase().includes(wanted) : Number(value))
      .map(([name, value]) => ({name, value, meaning}))));
  }
}
