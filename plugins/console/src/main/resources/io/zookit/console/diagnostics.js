// The diagnostics of the whole ensemble: sessions, lock holders, load and slow requests.

import {ask, element, notice, told} from './dom.js';
import {clock, count, dateTime, duration, NONE} from './format.js';
import {get, post} from './server.js';

const CLOSE_POLL_MILLIS = 500;
const CLOSE_MARGIN_MILLIS = 20000;

const text = field => row => String(row[field] ?? NONE).replace(/^shared_/, 'shared ');
const age = field => row => row[field] == null ? NONE : duration(row[field]);
const millis = field => row => `${count(row[field])} ms`;
const empty = message => element('p', {class: 'card empty'}, message);

const CLIENT = {State: text('state'), Member: text('member'), User: text('user'), Address: text('address')};

const ACTIVITY = {
  Age: age('age_millis'),
  Ephemerals: row => count(row.ephemerals),
  Watches: row => count(row.watches),
  'Requests/s': row => count(row.requests_per_second),
};

const PHASES = {
  Time: row => dateTime(row.time),
  Member: text('member'),
  Total: millis('total_millis'),
  Queue: millis('queue_millis'),
  Disk: millis('disk_millis'),
  Quorum: millis('quorum_millis'),
  Execution: millis('execution_millis'),
  Operation: text('operation'),
  Path: text('path'),
};

function table(label, rows, columns) {
  return element('div', {class: 'card grid', role: 'region', 'aria-label': label, tabindex: 0}, element('table', {},
    element('thead', {}, element('tr', {}, Object.keys(columns).map(name => element('th', {}, name)))),
    element('tbody', {}, rows.map(row => element('tr', {}, Object.values(columns).map(cell => element('td', {}, cell(row))))))));
}

function rankings(result) {
  return element('div', {class: 'rankings'}, Object.entries(result).filter(([name, rows]) => name.includes('_by_') && rows.length).map(([name, rows]) => {
    const [subject, unit] = name.split('_by_').map(words => words[0].toUpperCase() + words.slice(1).replace('_per_second', '/s').replace('_', ' '));
    return table(`${subject} by ${unit}`, rows, {[subject]: text('name'), [unit]: row => count(row.value)});
  }));
}

const paths = (title, list) => list?.length
  ? [element('h3', {}, title), element('ul', {class: 'paths', tabindex: 0}, list.map(path => element('li', {}, path)))] : [];

/** Each view has a title, optionally an input, and a function that renders its result with the column that links to a session. */
const VIEWS = {
  sessions: {
    title: 'Sessions',
    input: {name: 'filter', label: 'Id, user or address'},
    render: (result, link) => result.sessions.length ? table('Sessions', result.sessions, {...link, ...CLIENT, ...ACTIVITY}) : empty('No session matches.'),
  },
  owner: {
    title: 'Lock owner',
    input: {name: 'path', label: 'Path', hint: 'Enter the path of a lock, an election or an ephemeral znode.'},
    render: (result, link) => result.contenders.length
      ? table('Owners', result.contenders, {Role: text('role'), ...link, ...CLIENT, 'Znode age': age('znode_age_millis'), Znode: text('znode')})
      : empty('Neither this znode nor any of its children is ephemeral.'),
  },
  top: {title: 'Load', render: rankings},
  slow: {
    title: 'Slow requests',
    render: (result, link) => [
      table('Disks', result.members, {
        Member: text('member'),
        'Slowest recent log write': row => row.slowest_log_write_millis ? millis('slowest_log_write_millis')(row) : 'below 5 ms',
      }),
      result.requests.length ? table('Slow requests', result.requests, {...PHASES, ...link, User: text('user')}) : empty('No slow requests.'),
    ],
  },
};

export class DiagnosticsView {
  constructor(box) {
    this.view = 'sessions';
    this.run = 0;
    this.buttons = Object.entries(VIEWS).map(([view, {title}]) => element('button', {value: view, click: () => this.select(view)}, title));
    this.input = element('input', {type: 'search', name: 'subject', autocomplete: 'off'});
    this.state = element('p', {role: 'status'});
    this.findings = element('div', {class: 'findings'});
    const submit = event => {
      event.preventDefault();
      this.show();
    };
    box.append(element('div', {class: 'actions'}, this.buttons),
      element('form', {class: 'actions', submit}, this.input, element('button', {}, 'Refresh'), this.state), this.findings);
  }

  select(view) {
    this.view = view;
    this.input.value = '';
    this.findings.replaceChildren();
    this.show();
    this.input.focus();
  }

  async show() {
    const run = ++this.run;
    const {input} = VIEWS[this.view];
    for (const button of this.buttons) {
      button.setAttribute('aria-pressed', String(button.value === this.view));
    }
    this.input.hidden = !input;
    this.input.placeholder = input?.label ?? '';
    this.input.setAttribute('aria-label', this.input.placeholder);
    this.state.textContent = 'Loading…';
    const content = await this.load().catch(failure => [element('p', {role: 'alert', class: 'callout bad'}, failure.message)]);
    if (run === this.run) {
      this.state.textContent = `As of ${clock(Date.now())}`;
      this.findings.replaceChildren(...content);
    }
  }

  async load() {
    const {input, render} = VIEWS[this.view];
    const subject = this.input.value.trim();
    if (input?.hint && !subject) {
      return [empty(input.hint)];
    }
    const result = await get('diagnostics', {view: this.view, ...input && {[input.name]: subject}});
    const gaps = result.missing.map(({member, reason}) => `Server ${member} is missing: ${reason}.`);
    if (result.truncated) {
      gaps.push('The list is truncated.');
    }
    const link = {Session: row => element('button', {click: () => told(() => this.showSession(row.session))}, row.session)};
    return [...gaps.map(gap => element('p', {class: 'callout warn'}, gap)), render(result, link)].flat();
  }

  async showSession(id) {
    const session = await get('diagnostics', {view: 'session', id});
    const facts = Object.entries({...CLIENT, ...ACTIVITY, Timeout: millis('timeout_millis')});
    const chosen = await ask(`Session ${id}`, [
      element('dl', {}, facts.map(([name, cell]) => [element('dt', {}, name), element('dd', {}, cell(session))])),
      ...paths('Ephemeral znodes', session.ephemeral_paths),
      ...paths('Watched paths', session.watched_paths),
    ], 'Close session…', () => true, {cancel: 'Back'});
    let request;
    const closed = chosen && await ask(`Close session ${id}?`, [
      element('p', {}, `Its client is disconnected now. Its ephemeral znodes are deleted within ${duration(session.timeout_millis)}, `
        + 'so that even an unreachable client has given up its locks by then.',
      session.state === 'unknown' && ' A client of an Apache ZooKeeper member notices nothing until the session has ended.'),
      element('label', {class: 'choice'}, element('input', {type: 'checkbox', name: 'now'}), 'Delete them immediately; the client is dead'),
    ], 'Close session', form => {
      request = form.has('now') ? {id, now: ''} : {id};
      return post('close-session', request);
    }, {danger: true, cancelable: false});
    if (closed) {
      await this.show();
      notice(`Session ${id} is no longer served. Keep this page open until it has ended.`, true);
      await this.awaitEnd(session, request);
    }
  }

  /** Repeats the request until the session has ended, because a new leader does not know of it. */
  async awaitEnd(session, request) {
    const deadline = Date.now() + 2 * session.timeout_millis + CLOSE_MARGIN_MILLIS;
    let ended = session.local;
    let obstacle = '';
    while (!ended && Date.now() < deadline) {
      await new Promise(resolve => setTimeout(resolve, CLOSE_POLL_MILLIS));
      try {
        ({ended} = await post('continue-close-session', request));
      } catch (failure) {
        obstacle = ` (${failure.message})`;
      }
    }
    if (!ended) {
      throw new Error(`Session ${request.id} may still exist${obstacle}. Close it again.`);
    }
    await this.show();
    notice(`Session ${request.id} has ended.`, true);
  }
}
