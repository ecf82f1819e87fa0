// The overview: health, members, fault tolerance and recent elections.

import {element} from './dom.js';
import {NONE, bytes, compact, count, dateTime, duration, plural, sentence} from './format.js';
import {healthOf} from './status.js';

const STATES = {
  serving: {label: 'Serving', tone: 'good'},
  leaderless: {label: 'No leader', tone: 'warn'},
  starting: {label: 'Starting', tone: 'warn'},
  down: {label: 'Down', tone: 'bad'},
  unreachable: {label: 'Unreachable', tone: 'bad'},
};
const DATA_STATES = {
  damaged: {label: 'Damaged', tone: 'bad'},
  diverged: {label: 'Diverged', tone: 'bad'},
  copying: {label: 'Copying data', tone: 'warn'},
};
const ELECTIONS_SHOWN = 5;

const capitalized = text => text.charAt(0).toUpperCase() + text.slice(1);

function state(member) {
  const {label, tone} = DATA_STATES[member.integrity] ?? STATES[member.state] ?? {label: 'Unknown', tone: 'none'};
  return [element('span', {class: `badge ${tone}`, title: member.detail}, label), member.draining && element('small', {}, ' draining')];
}

function role(member) {
  if (!member.role) {
    return member.voter ? NONE : 'Non-voter';
  }
  return member.role === 'leader' ? element('strong', {}, 'Leader') : capitalized(member.role);
}

function digest(member) {
  return member.digest === 'mismatch' ? element('span', {class: 'badge bad'}, 'Mismatch') : member.digest === 'ok' ? 'OK' : NONE;
}

/** Columns that are optional appear only if some member has the field. */
const MEMBER_COLUMNS = [
  {title: 'Id', cell: (member, status) => [
    element('strong', {}, String(member.id ?? NONE)), member.id === status.self && element('small', {}, ' this server')]},
  {title: 'State', cell: state},
  {title: 'Role', cell: role},
  {title: 'Address', cell: member => member.address ?? member.quorum_address ?? NONE, class: 'mono'},
  {title: 'Zxid', cell: member => member.zxid ?? NONE, class: 'mono'},
  {title: 'Lag', hint: 'Transactions behind the leader', cell: member => count(member.lag), class: 'number'},
  {title: 'Ack p99', hint: 'Acknowledgment latency, measured by the leader', optional: 'slowest', class: 'number',
    cell: member => member.slowest == null ? NONE : `${compact(member.slowest)} ms`},
  {title: 'Queue', hint: 'Packets that the leader has yet to send', optional: 'queued', cell: member => count(member.queued), class: 'number'},
  {title: 'Clients', cell: member => count(member.clients), class: 'number'},
  {title: 'Heap headroom', hint: 'Room for more data', cell: member => bytes(member.heap_headroom_bytes), class: 'number'},
  {title: 'Disk headroom', cell: member => bytes(member.disk_headroom_bytes), class: 'number'},
  {title: 'Digest', cell: digest},
  {title: 'Version', cell: member => member.version?.replace(/^.*-zookit-/, 'Zookit ') ?? NONE},
];

const ELECTION_COLUMNS = [
  {title: 'Started', cell: election => dateTime(election.time)},
  {title: 'Result', cell: election => election.duration_millis == null ? element('span', {class: 'badge warn'}, 'In progress')
    : election.leader == null ? 'Completed' : `Server ${election.leader} leads`},
  {title: 'Epoch', cell: election => count(election.epoch), class: 'number'},
  {title: 'Duration', cell: election => election.duration_millis == null ? NONE : duration(election.duration_millis), class: 'number'},
  {title: 'Reported by', cell: election => `Server ${election.member}`},
  {title: 'Reason', cell: election => capitalized(election.reason), class: 'wide'},
];

function table(columns, rows, status) {
  const shown = columns.filter(column => !column.optional || rows.some(row => row[column.optional] != null));
  return element('table', {},
    element('thead', {}, element('tr', {}, shown.map(column =>
      element('th', {scope: 'col', title: column.hint, class: column.class === 'number' && 'number'}, column.title)))),
    element('tbody', {}, rows.map(row => element('tr', {}, shown.map(column =>
      element('td', {class: column.class}, column.cell(row, status)))))));
}

function figure(label, value, tone) {
  return element('div', {class: tone}, element('dt', {}, label), element('dd', {}, value));
}

function figures(status) {
  if (status.standalone) {
    return [figure('Mode', 'Standalone'), figure('Fault tolerance', 'None')];
  }
  const tolerance = status.fault_tolerance;
  const unknown = status.health === 'unknown';
  return [
    figure('Leader', status.leader == null ? unknown ? 'Unknown' : 'None' : `Server ${status.leader}`, status.leader == null && 'bad'),
    figure('Voters serving', `${status.serving_voters} of ${status.voters}`),
    tolerance == null ? figure('Fault tolerance', status.split_brain ? 'Split brain' : unknown ? 'Unknown' : 'No quorum', 'bad')
      : figure('Fault tolerance', plural(tolerance, 'failure'), tolerance === 0 && 'warn'),
  ];
}

/** Replaces the content only if it differs, which preserves the user's text selection. */
function render(box, ...content) {
  const next = box.cloneNode(false);
  next.append(...content);
  if (!next.isEqualNode(box)) {
    box.replaceChildren(...next.childNodes);
  }
}

export class Overview {
  /** @param charts the element with the charts */
  constructor(box, charts) {
    this.summary = element('section', {id: 'summary', class: 'card', 'aria-label': 'Health'}, element('p', {class: 'kind'}, 'Loading…'));
    this.members = element('div', {id: 'members', class: 'card grid', tabindex: 0, role: 'region', 'aria-label': 'Members'});
    this.elections = element('div', {id: 'elections', class: 'card grid', tabindex: 0, role: 'region', 'aria-label': 'Elections'});
    this.all = false;
    this.more = element('button', {class: 'link', hidden: true, click: () => {
      this.all = !this.all;
      this.show(this.feed);
    }});
    this.memberSection = element('section', {hidden: true}, element('div', {class: 'heading'}, element('h2', {}, 'Members')), this.members);
    this.electionSection = element('section', {hidden: true},
      element('div', {class: 'heading'}, element('h2', {}, 'Recent elections'), this.more), this.elections);
    box.append(this.summary, this.memberSection, charts, this.electionSection);
  }

  show(feed) {
    this.feed = feed;
    const {status, stale} = feed;
    if (!status) {
      render(this.summary, element('p', {class: 'kind'}, 'No status is available yet.'));
      return;
    }
    const {label, tone} = healthOf(status);
    this.summary.className = `card ${stale ? 'none' : tone}`;
    render(this.summary,
      element('div', {},
        element('h2', {}, stale ? `Unknown (last seen: ${label.toLowerCase()})` : label),
        element('p', {}, sentence(status.summary)),
        status.problems.length > 0 && element('ul', {}, status.problems.map(problem => element('li', {}, sentence(problem))))),
      element('dl', {}, figures(status)));
    this.memberSection.hidden = false;
    render(this.members, table(MEMBER_COLUMNS, status.members, status));
    this.electionSection.hidden = status.standalone;
    this.more.hidden = status.elections.length <= ELECTIONS_SHOWN;
    this.more.textContent = this.all ? 'Show fewer' : `Show all ${status.elections.length}`;
    render(this.elections, status.elections.length === 0 ? element('p', {class: 'empty'}, 'No elections have been reported.')
      : table(ELECTION_COLUMNS, this.all ? status.elections : status.elections.slice(0, ELECTIONS_SHOWN), status));
  }
}
