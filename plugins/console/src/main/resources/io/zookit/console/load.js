// The views of the load, the slow requests and the watches.

import {element} from './dom.js';
import {count, dateTime, parentOf} from './format.js';
import {filterHash, pathColumn, sessionColumn, sessionLink, znodeLink} from './links.js';
import {gaps, Report} from './report.js';
import {get} from './server.js';
import {addressColumn, numberColumn, Table, textColumn} from './table.js';

const FIRST_RANKINGS = 4;
const SECONDARY = {class: 'secondary'};

const milliseconds = value => `${count(value)} ms`;
const capitalized = words => words[0].toUpperCase() + words.slice(1).replace('_per_second', '/s').replace('_', ' ');

/** Sequential znodes are ranked by their prefix, which is no znode. */
const rankedPath = title => ({...pathColumn(title, 'name'), cell: ({name}) => znodeLink(/[-_]$/.test(name) ? parentOf(name) : name, name)});
const sessionsOf = title => textColumn(title, 'name', {class: 'text', cell: ({name}) => element('a', {href: filterHash('sessions', /^[\d.]+$/.test(name) ? `${name}:` : name)}, name)});

const SUBJECTS = {
  subtrees: [rankedPath('Subtree')],
  paths: [rankedPath('Path')],
  sessions: [sessionColumn(), textColumn('User', 'user', {class: 'text'}), addressColumn('address')],
  users: [sessionsOf('User')],
  clients: [sessionsOf('Address')],
};

/** The name of a session's row consists of its id, address and user. */
function withSession(row) {
  const [session, address, ...user] = row.name.split(' ');
  return {...row, session, address, user: user.join(' ')};
}

export function loadView(box) {
  const tables = {};
  const more = element('details');
  const ranking = ([name, rows]) => {
    const [subject, unit] = name.split('_by_');
    const title = `${capitalized(subject)} by ${capitalized(unit).toLowerCase()}`;
    tables[name] ??= new Table(title, [...SUBJECTS[subject] ?? [textColumn('Name', 'name')], numberColumn(capitalized(unit), 'value')], 'No requests.');
    return element('section', {}, element('div', {class: 'heading'}, element('h2', {}, title)),
      tables[name].show(subject === 'sessions' ? rows.map(withSession) : rows));
  };
  return new Report(box, async () => {
    const result = await get('diagnostics', {view: 'top'});
    const rankings = Object.entries(result).filter(([name]) => name.includes('_by_')).map(([name, rows]) => [name, rows.filter(row => row.value)]);
    more.replaceChildren(element('summary', {}, 'More rankings'),
      element('div', {class: 'rankings'}, rankings.slice(FIRST_RANKINGS).filter(([, rows]) => rows.length).map(ranking)));
    return [gaps(result), element('div', {class: 'rankings'}, rankings.slice(0, FIRST_RANKINGS).map(ranking)), more];
  });
}

export function slowView(box) {
  const member = textColumn('Member', 'member');
  const requests = new Table('Slow requests', [
    textColumn('Time', 'time', {...SECONDARY, cell: row => dateTime(row.time)}),
    numberColumn('Member', 'member', String, SECONDARY),
    numberColumn('Total', 'total_millis', milliseconds),
    ...['Queue', 'Disk', 'Quorum', 'Execution'].map(phase => numberColumn(phase, `${phase.toLowerCase()}_millis`, milliseconds, SECONDARY)),
    textColumn('Operation', 'operation', SECONDARY),
    pathColumn('Path', 'path'),
    sessionColumn(SECONDARY),
    textColumn('User', 'user', {class: 'text'}),
    addressColumn('address'),
  ], 'No request has taken 100 ms.');
  const disks = new Table('Disks', [member, numberColumn('Slowest recent log write', 'slowest_log_write_millis', milliseconds)],
    'No recent log write has taken 5 ms.');
  return new Report(box, async () => {
    const result = await get('diagnostics', {view: 'slow'});
    return [
      gaps(result),
      requests.show(result.requests),
      element('div', {class: 'rankings'}, disks.show(result.members.filter(row => row.slowest_log_write_millis))),
    ];
  });
}

export function watchesView(box) {
  const isCut = row => row.path.endsWith('/...');
  const watchers = row => [row.sessions.map((id, index) => [index > 0 && ', ', sessionLink(id)]), row.watches > row.sessions.length && ', …'];
  const table = new Table('Watches', [
    {...pathColumn('Znode', 'path'), cell: row => znodeLink(isCut(row) ? row.path.slice(0, -4) || '/' : row.path, row.path)},
    numberColumn('Watchers', 'watches', count, {hint: 'Sessions that watch the znode'}),
    {title: 'Sessions', cell: watchers, class: 'text'},
  ], 'No watch on this server matches.');
  return new Report(box, async filter => {
    const {rows, total, incomplete} = await get('watches', {filter});
    const warning = 'This server has too many watches, so the table and the filter omit some. The wchp command lists all.';
    return [
      element('p', {class: 'kind'}, "Only the watches of this server's clients are listed. Each member's console lists its own."),
      rows.some(isCut) && element('p', {class: 'kind'}, 'A path that ends in /... stands for names below a znode that is missing, or that you may not list.'),
      incomplete && element('p', {class: 'callout warn'}, warning),
      gaps({missing: [], truncated: total > rows.length}),
      table.show(rows),
    ];
  }, 'Path or session');
}
