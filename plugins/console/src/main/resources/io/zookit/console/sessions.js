// The sessions of the ensemble, one session, and the contenders for a lock. Users who are not operators see this server's connections.

import {ask, element, notice, told} from './dom.js';
import {count, dateTime, duration, parentOf} from './format.js';
import {hashOf, pathColumn, sessionColumn, znodeLink} from './links.js';
import {current, gaps, loginAdvice, Report} from './report.js';
import {get, post, postOnce} from './server.js';
import {addressColumn, numberColumn, Table, textColumn} from './table.js';
import {confirmed} from './writes.js';

const CLOSE_POLL_MILLIS = 500;
const CLOSE_MARGIN_MILLIS = 20000;
const SECONDARY = {class: 'secondary'};
const NO_MATCH = 'No session matches.';

const CLIENT = [
  textColumn('User', 'user', {class: 'text'}),
  addressColumn('address'),
  textColumn('State', 'state', SECONDARY),
  numberColumn('Member', 'member', String, SECONDARY),
];

const ACTIVITY = [
  numberColumn('Age', 'age_millis', duration, SECONDARY),
  numberColumn('Ephemerals', 'ephemerals', count, SECONDARY),
  numberColumn('Watches', 'watches', count, SECONDARY),
  numberColumn('Requests/s', 'requests_per_second', count, SECONDARY),
];

const milliseconds = value => `${count(value)} ms`;

const CONNECTION = [
  textColumn('Connected', 'established', {...SECONDARY, cell: row => dateTime(row.established)}),
  textColumn('Last request', 'last_operation', SECONDARY),
  numberColumn('Outstanding', 'outstanding_requests', count, SECONDARY),
  numberColumn('Requests', 'packets_received'),
  numberColumn('Mean latency', 'avg_latency', milliseconds, SECONDARY),
  numberColumn('Max latency', 'max_latency', milliseconds, SECONDARY),
];

const LOCAL = {class: 'secondary', optional: 'packets_received', hint: 'Only for the connections of this server'};
const BACKLOG = [numberColumn('Outstanding', 'outstanding_requests', count, LOCAL), numberColumn('Max latency', 'max_latency', milliseconds, LOCAL)];

const LOCAL_ADDRESS = addressColumn('remote_socket_address');

const facts = (columns, row) => row ? columns.map(column => [element('dt', {}, column.title), element('dd', {}, column.cell(row))]) : [];

const paths = (title, list, total) => list?.length > 0 && element('section', {class: 'card empty stack'},
  element('h3', {}, title + (list.length < total ? ` (${count(list.length)} of ${count(total)})` : '')),
  element('ul', {class: 'paths'}, list.map(path => element('li', {}, znodeLink(path)))));

/** Resolves to the result of an ensemble query, or to its failure and a warning that says why only this server is shown. */
async function queryEnsemble(parameters) {
  const local = reason => element('p', {class: 'callout info'}, `Showing only this server's connections. ${reason}`);
  if (!current.visitor.user) {
    return {warning: local(`Log in as an operator to see the sessions of all members.${loginAdvice()}`)};
  }
  return get('diagnostics', parameters).then(result => ({result}), failure => ({failure, warning: local(failure.message)}));
}

/** Returns the report of the holders and waiters of a lock, given its path or that of a contender. */
export function ownersReport(box) {
  const table = new Table('Holders and waiters', [
    textColumn('Role', 'role', {cell: row => row.role.replace('_', ' ')}),
    sessionColumn(),
    ...CLIENT.slice(0, 3),
    numberColumn('Age', 'znode_age_millis', duration, SECONDARY),
    {...pathColumn('Znode', 'znode'), cell: row => znodeLink(row.znode, row.znode.replace(/^.+(.{10})$/, '…$1')), class: 'secondary'},
  ], 'Neither this znode nor any of its children is ephemeral.');
  return new Report(box, async (_, path) => {
    let result = await get('diagnostics', {view: 'owner', path});
    if (/\d{10}$/.test(path) && result.contenders[0]?.znode === path) {
      result = await get('diagnostics', {view: 'owner', path: parentOf(path)});
    }
    return [gaps(result), table.show(result.contenders)];
  });
}

export class SessionsView {
  constructor(box) {
    this.all = new Table('Sessions', [sessionColumn(), ...CLIENT, ...ACTIVITY, ...BACKLOG], NO_MATCH);
    this.local = new Table('Connections', [sessionColumn(), LOCAL_ADDRESS, ...CONNECTION], NO_MATCH);
    this.report = new Report(box, (filter, path) => path === '/' ? this.list(filter) : this.details(path.slice(1)), 'Id, user or address');
  }

  show(place) {
    return this.report.show(place);
  }

  async list(filter) {
    const {result, warning} = await queryEnsemble({view: 'sessions', filter});
    const {rows, total} = await get('sessions', {filter});
    if (result) {
      const connections = new Map(rows.map(row => [row.session, row]));
      return [gaps(result), this.all.show(result.sessions.map(row => ({...connections.get(row.session), ...row})))];
    }
    return [warning, gaps({missing: [], truncated: total > rows.length}), this.local.show(rows)];
  }

  async details(id) {
    const {result: session, failure, warning} = await queryEnsemble({view: 'session', id});
    const wanted = session?.session ?? id;
    const connection = (await get('sessions', {filter: wanted})).rows.find(row => row.session === wanted);
    if (failure && !connection) {
      throw failure;
    }
    const close = element('button', {class: 'danger', click: () => told(() => this.close(session))}, 'Close session…');
    return [
      session ? gaps(session) : warning,
      element('section', {class: 'card empty stack'},
        element('div', {class: 'heading'}, element('h2', {}, `Session ${wanted}`), session && close),
        !session && !connection && element('p', {}, 'This session is not connected to this server.'),
        element('dl', {},
          session ? facts([...CLIENT, ...ACTIVITY, numberColumn('Timeout', 'timeout_millis', duration)], session)
            : facts([LOCAL_ADDRESS, numberColumn('Timeout', 'session_timeout', duration)], connection),
          facts(CONNECTION, connection))),
      paths('Ephemeral znodes', session?.ephemeral_paths, session?.ephemerals),
      paths('Watched paths', session?.watched_paths, session?.watched_path_count),
    ];
  }

  async close(session) {
    const id = session.session;
    const {hash} = location;
    let request;
    const closed = await ask(`Close session ${id}?`, [
      element('p', {}, `Its client is disconnected now. Its ephemeral znodes are deleted within ${duration(session.timeout_millis)}, `
        + 'so that even an unreachable client has given up its locks by then.',
      session.state === 'unknown' && ' A client of an Apache ZooKeeper member notices nothing until the session has ended.'),
      element('label', {class: 'choice'}, element('input', {type: 'checkbox', name: 'now'}), 'Delete them immediately; the client is dead'),
    ], 'Close session', form => {
      request = form.has('now') ? {id, now: ''} : {id};
      return confirmed(post('close-session', request), () => isClosed(id));
    }, {danger: true, cancelable: false});
    if (closed) {
      await this.leave(hash);
      notice(`Session ${id} is no longer served. Keep this page open until it has ended.`, true);
      await awaitEnd({...session, local: closed.local ?? session.local}, request);
      await this.leave(hash);
      notice(`Session ${id} has ended.`, true);
    }
  }

  /** Replaces the page of a closed session with the list of sessions, or refreshes the page to which the user has gone. */
  leave(hash) {
    if (location.hash !== hash) {
      return this.report.refresh();
    }
    history.replaceState(null, '', hashOf('sessions'));
    return this.show({path: '/', filter: ''});
  }
}

/** Resolves to whether a session is closing, or has ended. */
async function isClosed(id) {
  const {sessions, missing} = await get('diagnostics', {view: 'sessions', filter: id});
  const found = sessions.find(row => row.session === id);
  return found ? found.state === 'closing' : missing.length === 0;
}

/** Repeats the request until the session has ended, because a new leader does not know of it. */
async function awaitEnd(session, request) {
  const deadline = Date.now() + 2 * session.timeout_millis + CLOSE_MARGIN_MILLIS;
  let ended = session.local;
  let obstacle = '';
  while (!ended && Date.now() < deadline) {
    await new Promise(resolve => setTimeout(resolve, CLOSE_POLL_MILLIS));
    try {
      ({ended} = await postOnce('continue-close-session', request));
    } catch (failure) {
      obstacle = ` (${failure.message})`;
    }
  }
  if (!ended) {
    throw new Error(`Session ${request.id} may still exist${obstacle}. Close it again.`);
  }
}
