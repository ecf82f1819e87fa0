// The overview: health, members, fault tolerance, recent elections and plugins.

import {element, render} from './dom.js';
import {NONE, bytes, compact, count, dateTime, duration, plural, sentence} from './format.js';
import {PluginTable} from './plugins.js';
import {healthOf} from './status.js';
import {numberColumn, Table, textColumn} from './table.js';

const STATES = {
  serving: {label: 'Serving', tone: 'good'},
  leaderless: {label: 'No leader', tone: 'warn'},
  starting: {label: 'Starting', tone: 'warn'},
  down: {label: 'Down', tone: 'bad'},
  unreachable: {label: 'Unreachable', tone: 'bad'},
};
const DATA_STATES = {
  damaged: {label: 'Corrupt', tone: 'bad'},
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

/**
 * Returns the URL of another member's console. A proxy, a tunnel or a container may map the addresses, so there is none unless this page was
 * loaded from the URL that its own member reports.
 */
function consoleUrl(member, status) {
  const normalized = url => url.toLowerCase().replace('//localhost:', '//127.0.0.1:');
  const page = `${location.protocol}//${location.hostname}:${location.port || (location.protocol === 'https:' ? 443 : 80)}/console`;
  const own = status.members.find(each => each.id === status.self)?.console_url;
  return member.id !== status.self && own && normalized(own) === normalized(page) ? member.console_url : null;
}

function id(member, status) {
  const text = element('strong', {}, String(member.id ?? NONE));
  const href = consoleUrl(member, status);
  return href ? element('a', {href}, text, element('small', {}, ' console')) : [text, member.id === status.self && element('small', {}, ' this server')];
}

const MEMBER_COLUMNS = [
  textColumn('Id', 'id', {cell: id}),
  textColumn('State', 'state', {cell: state}),
  textColumn('Role', 'role', {cell: role}),
  textColumn('Address', 'address', {cell: member => member.address ?? member.quorum_address ?? NONE, class: 'mono'}),
  textColumn('Zxid', 'zxid', {class: 'mono'}),
  numberColumn('Lag', 'lag', count, {hint: 'Transactions behind the leader'}),
  numberColumn('Ack p99', 'slowest', millis => `${compact(millis)} ms`, {hint: 'Acknowledgment latency, measured by the leader', optional: 'slowest'}),
  numberColumn('Queue', 'queued', count, {hint: 'Packets that the leader has yet to send', optional: 'queued'}),
  numberColumn('Clients', 'clients'),
  numberColumn('Heap headroom', 'heap_headroom_bytes', bytes, {hint: 'Free space for more data'}),
  numberColumn('Disk headroom', 'disk_headroom_bytes', bytes),
  textColumn('Digest', 'digest', {cell: digest}),
  textColumn('Version', 'version', {cell: member => member.version?.replace(/^.*-zookit-/, 'Zookit ') ?? NONE}),
];

const ELECTION_COLUMNS = [
  textColumn('Started', 'time', {cell: election => dateTime(election.time)}),
  textColumn('Result', 'leader', {cell: election => election.duration_millis == null ? element('span', {class: 'badge warn'}, 'In progress')
    : election.leader == null ? 'Completed' : `Server ${election.leader} leads`}),
  numberColumn('Epoch', 'epoch'),
  numberColumn('Without a leader', 'duration_millis', duration),
  textColumn('Reported by', 'member', {cell: election => `Server ${election.member}`}),
  textColumn('Reason', 'reason', {cell: election => capitalized(election.reason), class: 'wide'}),
];

function plan({remedy, summary, preconditions, steps, loss, choice}, index, open) {
  const heading = index === 0 ? 'Plan' : `Alternative ${index}`;
  return element('details', {class: 'card plan', 'data-remedy': remedy, open},
    element('summary', {}, element('strong', {}, `${choice ? 'Choice' : heading}: `), `${summary} `, element('strong', {}, loss)),
    preconditions.length > 0 && [element('h3', {}, 'Requires'), element('ul', {}, preconditions.map(condition => element('li', {}, condition)))],
    element('h3', {}, 'Steps'),
    element('ol', {}, steps.map(step => element('li', {}, `${step.instruction}:`, element('pre', {}, step.shell)))));
}

function electionGaps({elections_incomplete_before: before, elections_unreported_by: unreported}) {
  return [
    before != null && `The list may be incomplete before ${dateTime(before)}, because a member forgets its elections when it restarts.`,
    unreported.length > 0 && `The list lacks the records of server${unreported.length > 1 ? 's' : ''} ${unreported.join(', ')}.`,
  ].filter(Boolean).join(' ');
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
    figure('Voters serving', unknown && tolerance == null ? 'Unknown' : `${status.serving_voters} of ${status.voters}`),
    tolerance == null ? figure('Fault tolerance', status.split_brain ? 'Split brain' : unknown ? 'Unknown' : 'No quorum', 'bad')
      : figure('Fault tolerance', plural(tolerance, 'failure'), tolerance === 0 && 'warn'),
  ];
}

export class Overview {
  /** @param charts the element with the charts */
  constructor(box, charts) {
    this.summary = element('section', {id: 'summary', class: 'card', 'aria-label': 'Health'}, element('p', {class: 'kind'}, 'Loading…'));
    this.members = new Table('Members', MEMBER_COLUMNS);
    this.members.box.id = 'members';
    this.elections = new Table('Elections', ELECTION_COLUMNS, 'No elections have been reported.');
    this.elections.box.id = 'elections';
    this.all = false;
    this.more = element('button', {class: 'link', hidden: true, click: () => {
      this.all = !this.all;
      this.show(this.feed);
    }});
    this.memberSection = element('section', {hidden: true}, element('div', {class: 'heading'}, element('h2', {}, 'Members')), this.members.box);
    this.plans = element('div', {id: 'plans', class: 'stack'});
    this.planSection = element('section', {hidden: true}, element('div', {class: 'heading'}, element('h2', {}, 'Recovery')), this.plans);
    this.electionGaps = element('p', {id: 'election-gaps', class: 'kind'});
    this.electionSection = element('section', {hidden: true},
      element('div', {class: 'heading'}, element('h2', {}, 'Recent elections'), this.more), this.elections.box, this.electionGaps);
    this.plugins = new PluginTable();
    box.append(this.summary, this.memberSection, this.planSection, charts, this.electionSection, this.plugins.section);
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
    this.members.show(status.members, status);
    this.showPlans(status.plans);
    this.electionSection.hidden = status.standalone;
    this.more.hidden = status.elections.length <= ELECTIONS_SHOWN;
    this.more.textContent = this.all ? 'Show fewer' : `Show all ${status.elections.length}`;
    this.elections.show(this.all ? status.elections : status.elections.slice(0, ELECTIONS_SHOWN));
    render(this.electionGaps, electionGaps(status));
    this.plugins.show(status);
  }

  /** Only a recommended plan is expanded, until the user expands or collapses one. */
  showPlans(plans) {
    const wasOpen = ({remedy, choice}, index) => this.plans.children[index]?.dataset.remedy === remedy ? this.plans.children[index].open : index === 0 && !choice;
    this.planSection.hidden = plans.length === 0;
    render(this.plans, ...plans.map((each, index) => plan(each, index, wasOpen(each, index))));
  }
}
