// The page: its views, the URL that selects them, and the login.

import {MetricsView} from './charts.js';
import {DiagnosticsView} from './diagnostics.js';
import {ask, byId, confirmDiscard, element, hasUnsavedDialog, told} from './dom.js';
import {startLiveUpdates} from './live.js';
import {Overview} from './overview.js';
import {poll} from './poll.js';
import {CHARTS, ChartPanel, Samples} from './samples.js';
import {SearchView} from './search.js';
import {get, post} from './server.js';
import {StatusFeed} from './status.js';
import {FilteredTable, SESSIONS, WATCHES} from './tables.js';
import {Tree} from './tree.js';
import {ZnodeView} from './znode.js';

const TABS = ['overview', 'znodes', 'sessions', 'watches', 'metrics', 'diagnostics'];
const CHART_MILLIS = 2500;

/** The user and their permissions; empty until the server has responded. */
let visitor = {};
/** The URL fragment of what is displayed. */
let shownHash = location.hash;
/** The znode view and path to return to from another tab. */
let last = {view: 'znodes', path: '/'};

const tree = new Tree(byId('tree'), path => place().tab === 'znodes' && go(place().view, path, true));
const znode = new ZnodeView(byId('znode'), go, path => tree.reveal(path));
const sessions = new FilteredTable(byId('sessions'), 'sessions', SESSIONS);
const watches = new FilteredTable(byId('watches'), 'watches', WATCHES);
const diagnostics = new DiagnosticsView(byId('diagnostics'));
const samples = new Samples();
const panels = {overview: new ChartPanel(samples, CHARTS.slice(0, 6)), metrics: new ChartPanel(samples, CHARTS)};
const overview = new Overview(byId('overview'), panels.overview.box);
const metrics = new MetricsView(byId('metrics'), panels.metrics.box);
new SearchView(byId('search'), byId('found'), path => go('znodes', path));

const feed = new StatusFeed(() => {
  overview.show(feed);
  if (!feed.stale && visitor.unknown) {
    visitor = {};
    told(begin);
  }
});
const updateCharts = poll(CHART_MILLIS, async () => {
  const {tab} = place();
  // The status feed reports a server that does not respond; the charts then show a growing gap.
  await Promise.allSettled([tab in panels && samples.load(), tab === 'metrics' && metrics.load()]);
  panels[tab]?.show(feed.status?.elections.map(election => election.time) ?? []);
});
const updateLive = startLiveUpdates(tree, znode, () => visitor.reads && place().tab === 'znodes', failure => {
  if (failure.status === 401) {
    told(loadVisitor);
  }
});

function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** The view and the znode are in the URL's fragment, which browsers do not send to servers. */
function place() {
  const [name, ...path] = location.hash.slice(2).split('/').map(decoded);
  const view = [...TABS, 'history'].includes(name) ? name : TABS[0];
  return {view, tab: view === 'history' ? 'znodes' : view, path: '/' + path.filter(each => each).join('/')};
}

function go(view, path = '/', fromTree = false) {
  // The slash keeps the fragment from matching an element's id, to which the browser would scroll.
  const hash = '#/' + view + (view === 'znodes' || view === 'history' ? path.split('/').map(encodeURIComponent).join('/') : '');
  return told(async () => {
    if (znode.dirty && !await confirmDiscard()) {
      await tree.reveal(place().path);
      return;
    }
    if (location.hash !== hash) {
      history.pushState(null, '', hash);
    }
    await show(fromTree);
  });
}

/** Handles Back, Forward and edits of the URL. */
async function followUrl() {
  if (znode.dirty && !await confirmDiscard()) {
    history.pushState(null, '', shownHash);
  } else {
    await show();
  }
}

async function show(fromTree = false) {
  const {view, tab, path} = place();
  shownHash = location.hash;
  znode.close();
  for (const each of TABS) {
    byId(each).hidden = each !== tab;
    byId(`tab-${each}`).setAttribute('aria-selected', String(each === tab));
    byId(`tab-${each}`).tabIndex = each === tab ? 0 : -1;
  }
  switch (tab) {
    case 'sessions': return sessions.show();
    case 'watches': return watches.show();
    case 'diagnostics': return diagnostics.show();
    case 'znodes':
      last = {view, path};
      return visitor.reads ? showZnode(view, path, fromTree) : showClosed();
    default:
      updateCharts();
  }
}

async function showZnode(view, path, fromTree) {
  // The znode view reports why a path cannot be read.
  const revealed = fromTree || tree.reveal(path).catch(() => false);
  if (view === 'history') {
    await Promise.all([revealed, znode.showHistory(path)]);
  } else {
    const run = znode.run;
    await revealed;
    await (run === znode.run && znode.show(path));
  }
  updateLive();
}

function showClosed() {
  const text = visitor.canLogIn ? 'Log in to access znodes.'
    : 'Access to znodes from another machine requires a login. Add users to management.console.users in zoo.cfg.';
  byId('znode').replaceChildren(...'reads' in visitor ? [element('p', {class: 'card empty'}, text)] : []);
}

async function loadVisitor() {
  visitor = await get('visitor').catch(failure => {
    // The next status response triggers another attempt.
    visitor = {...visitor, unknown: true};
    throw failure;
  });
  znode.visitor = visitor;
  byId('user').textContent = visitor.user ?? '';
  byId('login').hidden = !visitor.canLogIn;
  byId('login').textContent = visitor.user ? 'Log out' : 'Log in';
}

async function begin() {
  await loadVisitor();
  // A user whose login has expired can log in again without losing an edit.
  if (!znode.dirty) {
    await tree.reset();
    await show();
  }
}

async function logInOrOut() {
  if (visitor.user) {
    if (!znode.dirty || await confirmDiscard()) {
      znode.close();
      await post('logout');
      location.reload();
    }
    return;
  }
  const done = await ask('Log in', [
    element('label', {}, 'User name', element('input', {name: 'user', required: true, autocomplete: 'username'})),
    element('label', {}, 'Password',
      element('input', {name: 'password', type: 'password', required: true, autocomplete: 'current-password'})),
  ], 'Log in', form => post('login', {}, `${form.get('user')}:${form.get('password')}`));
  if (done) {
    await begin();
  }
}

const goToTab = tab => tab === 'znodes' ? go(last.view, last.path) : go(tab);

for (const tab of TABS) {
  byId(`tab-${tab}`).addEventListener('click', () => goToTab(tab));
}
byId('tab-znodes').parentElement.addEventListener('keydown', event => {
  const step = {ArrowRight: 1, ArrowLeft: -1}[event.key];
  if (step) {
    const next = TABS[(TABS.indexOf(place().tab) + step + TABS.length) % TABS.length];
    byId(`tab-${next}`).focus();
    goToTab(next);
  }
});
byId('login').addEventListener('click', () => told(logInOrOut));
addEventListener('hashchange', () => told(followUrl));
addEventListener('beforeunload', event => {
  if (znode.dirty || hasUnsavedDialog()) {
    event.preventDefault();
  }
});
told(begin);
