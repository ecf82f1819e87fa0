// The URLs of the views, and links to them.

import {element} from './dom.js';
import {NONE} from './format.js';

/** Returns the fragment of a view. Its slash keeps it from matching an element's id, to which the browser would scroll. */
export const hashOf = (view, path = '') => `#/${view}${path.split('/').map(encodeURIComponent).join('/')}`;

export const filterHash = (view, filter) => hashOf(view) + (filter ? `?${new URLSearchParams({filter})}` : '');

/** In a narrow table, only the last digits are visible. */
export const sessionLink = id => id
  ? element('a', {href: hashOf('sessions', `/${id}`), class: 'mono id'}, element('span', {}, id.slice(0, -6)), id.slice(-6)) : NONE;

export const znodeLink = (path, text = path) => path ? element('a', {href: hashOf('znodes', path), class: 'mono'}, text) : NONE;

export const sessionColumn = (more = {}) => ({title: 'Session', value: row => row.session, cell: row => sessionLink(row.session), ...more});

export const pathColumn = (title, field) => ({title, value: row => row[field], cell: row => znodeLink(row[field]), class: 'text'});
