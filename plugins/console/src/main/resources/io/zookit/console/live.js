// Keeps the tree and the displayed znode up to date by polling the stats of what is visible.

import {byId} from './dom.js';
import {clock} from './format.js';
import {poll} from './poll.js';
import {postOnce} from './server.js';

const INTERVAL_MILLIS = 1000;
const TIMEOUT_MILLIS = 15_000;
const CLICK_MILLIS = 50;
const PATHS_MAX = 200;
const CHARS_MAX = 80_000;

function limited(paths) {
  let chars = 0;
  return [...new Set(paths)].slice(0, PATHS_MAX).filter(path => {
    chars += path.length + 1;
    return chars <= CHARS_MAX;
  });
}

/** @param isActive returns whether the Znodes view is displayed */
export function startLiveUpdates(tree, view, isActive) {
  let last = {};
  let updatedAt;
  const mark = failure => {
    byId('znodes').classList.toggle('outdated', failure !== null);
    byId('live').hidden = false;
    byId('live').className = failure ? 'callout warn' : 'live';
    byId('live').textContent = failure ? `Not updating${updatedAt ? ` since ${clock(updatedAt)}` : ''}. ${failure.message}` : 'Live';
  };
  return poll(INTERVAL_MILLIS, async () => {
    if (!isActive()) {
      return;
    }
    try {
      const paths = limited(['/', view.path ?? '/', ...tree.visiblePaths()]);
      const body = paths.join('\n');
      const response = await postOnce('stats', {since: body === last.body ? last.zxid : ''}, body, TIMEOUT_MILLIS);
      if (response.stats) {
        const stats = new Map(paths.map((path, index) => [path, response.stats[index]]));
        // Replacing an element between mouse down and mouse up would swallow the click.
        while (byId('znodes').matches(':active')) {
          await new Promise(resolve => setTimeout(resolve, CLICK_MILLIS));
        }
        await tree.update(stats);
        await view.update(stats);
      }
      last = {body, zxid: response.zxid};
      updatedAt = Date.now();
      mark(null);
    } catch (failure) {
      last = {};
      mark(failure);
    }
  }, true);
}
