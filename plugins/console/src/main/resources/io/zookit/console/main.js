// The page: its views, the URL that selects them, and the login.

import {MetricsView} from './charts.js';
import {ask, byId, confirmDiscard, element, hasUnsavedDialog, notice, told} from './dom.js';
import {hashOf} from './links.js';
import {startLiveUpdates} from './live.js';
import {loadView, slowView, watchesView} from './load.js';
import {Overview} from './overview.js';
import {poll} from './poll.js';
import {current, loginAdvice} from './report.js';
import {CHARTS, ChartPanel, Samples} from './samples.js';
import {SearchView} from './search.js';
import {getVisitor, login, postOnce} from './server.js';
import {SessionsView} from './sessions.js';
import {StatusFeed} from './status.js';
import {Tree} from './tree.js';
import {ZnodeView} from './znode.js';

const TABS = ['overview', 'znodes', 'sessions', 'load', 'slow', 'watches', 'metrics'];
const ZNODE_VIEWS = ['history', 'owners'];
const CHART_MILLIS = 2500;
const VISITOR_MILLIS = 2000;
const HIDDEN_VISITOR_MILLIS = 30_000;
const LOGIN_ENDED = 'Your login has ended, because it was idle or the server has restarted. Log in again to continue; unsaved changes are kept.';

/** The user and their permissions; empty until the server has responded. */
let visitor = {};
/** The numbers of the last request for the visitor, and of the last one that has returned. */
let visitorRequests = 0;
let visitorResponse = 0;
/** Whether the page is about to reload because the login has ended. */
let isLeaving = false;
/** Notifies the other tabs of a logout. */
const logouts = new BroadcastChannel('logout');
/** The URL fragment of what is displayed. */
let shownHash = location.hash;
/** The znode view and path to return to from another tab. */
let last = {view: 'znodes', path: '/'};

const tree = new Tree(byId('tree'), path => place().tab === 'znodes' && go(place().view, path, true));
const znode = new ZnodeView(byId('znode'), go, path => tree.reveal(path));
const reports = {
  sessions: new SessionsView(byId('sessions')),
  load: loadView(byId('load')),
  slow: slowView(byId('slow')),
  watches: watchesView(byId('watches')),
};
const samples = new Samples();
const panels = {overview: new ChartPanel(samples, CHARTS.slice(0, 6)), metrics: new ChartPanel(samples, CHARTS)};
const overview = new Overview(byId('overview'), panels.overview.box);
const metrics = new MetricsView(byId('metrics'), panels.metrics.box);
const search = new SearchView(byId('search'), byId('found'), path => go('znodes', path));

const feed = new StatusFeed(() => overview.show(feed));
const updateCharts = poll(CHART_MILLIS, async () => {
  const {tab} = place();
  // The status feed reports a server that does not respond; the charts then show a growing gap.
  await Promise.allSettled([tab in panels && samples.load(), tab === 'metrics' && metrics.load()]);
  panels[tab]?.show(feed.status?.elections.map(election => election.time) ?? []);
});
const updateLive = startLiveUpdates(tree, znode, () => visitor.reads && place().tab === 'znodes');

function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** The view, its subject and its filter are in the URL's fragment, which browsers do not send to servers. */
function place() {
  const [, name, path = '', query] = /^(?:#\/?)?([a-z]*)(?:(\/.*)|\?(.*))?/.exec(location.hash);
  const view = [...TABS, ...ZNODE_VIEWS].includes(name) ? name : TABS[0];
  return {
    view,
    tab: ZNODE_VIEWS.includes(view) ? 'znodes' : view,
    path: '/' + path.split('/').filter(each => each).map(decoded).join('/'),
    filter: new URLSearchParams(query).get('filter') ?? '',
  };
}

function go(view, path = '', fromTree = false) {
  const hash = hashOf(view, path);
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
  if (tab === 'znodes') {
    last = {view, path};
    return visitor.reads ? showZnode(view, path, fromTree) : showClosed();
  }
  return tab in reports ? reports[tab].show(place()) : void updateCharts();
}

async function showZnode(view, path, fromTree) {
  // The znode view reports why a path cannot be read.
  const revealed = fromTree || tree.reveal(path).catch(() => false);
  if (ZNODE_VIEWS.includes(view)) {
    await Promise.all([revealed, view === 'history' ? znode.showHistory(path) : znode.showOwners(path)]);
  } else {
    const run = znode.run;
    await revealed;
    await (run === znode.run && znode.show(path));
  }
  updateLive();
}

function showClosed() {
  const text = `Log in to access znodes.${loginAdvice()}`;
  byId('znode').replaceChildren(...'reads' in visitor ? [element('p', {class: 'card empty'}, text)] : []);
}

const hasUnsavedChanges = () => znode.dirty || hasUnsavedDialog();

/** Reloads the page, which discards everything that the user could see. */
function leave() {
  isLeaving = true;
  document.body.hidden = true;
  location.reload();
}

/**
 * Loads the visitor, and shows the page again if the user or their permissions have changed. Only unsaved changes outlast a login.
 *
 * @param isWriting whether a write is waiting for a new login, so that its editor or dialog must stay too
 */
async function updateVisitor(isWriting = false) {
  const request = ++visitorRequests;
  // The status feed reports a server that does not respond.
  const loaded = await getVisitor().catch(() => null);
  if (!loaded || isLeaving || request < visitorResponse) {
    return;
  }
  visitorResponse = request;
  if (JSON.stringify(loaded) === JSON.stringify(visitor)) {
    return;
  }
  const hasEnded = Boolean(visitor.user) && !loaded.user;
  if (hasEnded && !isWriting && !hasUnsavedChanges()) {
    history.replaceState({loginEnded: true}, '');
    leave();
    return;
  }
  notice(hasEnded || history.state?.loginEnded ? LOGIN_ENDED : '');
  history.replaceState(null, '');
  znode.visitor = current.visitor = visitor = loaded;
  byId('user').textContent = visitor.user ?? '';
  byId('login').hidden = !visitor.canLogIn;
  byId('login').textContent = visitor.user ? 'Log out' : 'Log in';
  search.end();
  await tree.reset();
  if (!znode.editor) {
    await show();
  } else if (visitor.reads) {
    // A guest may be unable to list the path.
    await tree.reveal(place().path).catch(() => false);
  }
}

/** Resolves to whether the user has logged in. */
async function logIn(reason) {
  const done = await ask('Log in', [
    element('p', {}, reason),
    element('label', {}, 'User name', element('input', {name: 'user', required: true, autocomplete: 'username'})),
    element('label', {}, 'Password',
      element('input', {name: 'password', type: 'password', required: true, autocomplete: 'current-password'})),
  ], 'Log in', form => postOnce('login', {}, `${form.get('user')}:${form.get('password')}`));
  if (done) {
    await updateVisitor();
  }
  return Boolean(done);
}

async function logOut() {
  if (!znode.dirty || await confirmDiscard()) {
    isLeaving = true;
    try {
      await postOnce('logout');
    } catch (failure) {
      isLeaving = false;
      throw failure;
    }
    logouts.postMessage(null);
    leave();
  }
}

logouts.addEventListener('message', () => visitor.user && leave());
login.check = () => updateVisitor().catch(failure => notice(failure.message));
login.renew = async () => {
  await updateVisitor(true);
  return !visitor.user && visitor.canLogIn && logIn(LOGIN_ENDED);
};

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
byId('login').addEventListener('click', () => told(visitor.user ? logOut : logIn));
addEventListener('hashchange', () => told(followUrl));
addEventListener('beforeunload', event => {
  if (!isLeaving && hasUnsavedChanges()) {
    event.preventDefault();
  }
});
poll(VISITOR_MILLIS, login.check);
setInterval(() => document.hidden && visitor.user && login.check(), HIDDEN_VISITOR_MILLIS);
