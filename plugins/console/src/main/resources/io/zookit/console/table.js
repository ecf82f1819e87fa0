// A table that the user can sort by any column.

import {element, render} from './dom.js';
import {count, NONE} from './format.js';

/** Further rows appear after sorting or filtering. */
const ROWS_MAX = 1000;
const COLLATOR = new Intl.Collator('en', {numeric: true});

/** Returns a column that shows a field as text. */
export const textColumn = (title, field, more = {}) => ({title, value: row => row[field], cell: row => String(row[field] ?? NONE), ...more});

/** Returns a column of addresses, which may wrap anywhere but inside the port. */
export const addressColumn = field => textColumn('Address', field, {class: 'text', cell: row => {
  const [host, port] = String(row[field] ?? NONE).split(/(?=:\d+$)/);
  return element('span', {}, host, port && element('span', {class: 'port'}, port));
}});

/** Returns a right-aligned column that shows a numeric field. */
export const numberColumn = (title, field, format = count, more = {}) =>
  ({title, value: row => row[field], cell: row => row[field] == null ? NONE : format(row[field]), ...more, class: `number ${more.class ?? ''}`});

function compare(one, other) {
  if (typeof one === 'number' && typeof other === 'number') {
    return one - other;
  }
  const hex = [one, other].every(each => /^0x[0-9a-f]+$/.test(each));
  return hex ? Number(BigInt(one) - BigInt(other)) : COLLATOR.compare(one, other);
}

export class Table {
  /**
   * @param columns each has a title, a function cell and a function value by which it sorts. Its class "secondary" hides it in a narrow
   *     window, and optional names a field that some row must have
   * @param emptyText shown instead of a table without rows
   */
  constructor(label, columns, emptyText = '') {
    this.columns = columns;
    this.emptyText = emptyText;
    this.box = element('div', {class: 'card grid', role: 'region', 'aria-label': label, tabindex: 0});
  }

  /** Shows rows in the user's order, and returns the table's element. The context is passed to each cell. */
  show(rows, context) {
    this.rows = rows;
    this.context = context;
    const shown = this.columns.filter(column => !column.optional || rows.some(row => row[column.optional] != null));
    render(this.box, ...rows.length === 0 ? [element('p', {class: 'empty'}, this.emptyText)] : [
      element('table', {},
        element('thead', {}, element('tr', {}, shown.map(column => this.heading(column)))),
        element('tbody', {}, this.sorted().slice(0, ROWS_MAX).map(row =>
          element('tr', {}, shown.map(column => element('td', {class: column.class}, column.cell(row, context))))))),
      ...rows.length > ROWS_MAX ? [element('p', {class: 'empty kind'}, `Showing ${count(ROWS_MAX)} of ${count(rows.length)} rows.`)] : [],
    ]);
    return this.box;
  }

  heading(column) {
    const order = column === this.column && (this.descending ? 'descending' : 'ascending');
    return element('th', {scope: 'col', title: column.hint, class: column.class, 'aria-sort': order},
      column.value ? element('button', {click: () => this.sortBy(column)}, column.title) : column.title);
  }

  sortBy(column) {
    this.descending = column === this.column ? !this.descending : Boolean(column.class?.includes('number'));
    this.column = column;
    this.show(this.rows, this.context).querySelector('[aria-sort] button').focus();
  }

  /** Missing values come last in both directions. */
  sorted() {
    const value = this.column?.value;
    return !value ? this.rows : [...this.rows].sort((one, other) => value(one) == null || value(other) == null
      ? (value(one) == null) - (value(other) == null)
      : compare(value(one), value(other)) * (this.descending ? -1 : 1));
  }
}
