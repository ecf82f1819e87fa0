// The deletions and changes of a znode or subtree, and the dialogs that undo them.

import {ask, element, notice, told, whileDisplayed} from './dom.js';
import {count, dateTime, plural, sentence} from './format.js';
import {get, post} from './server.js';
import {numberColumn, Table, textColumn} from './table.js';
import {bytesOf, read} from './values.js';
import {confirmed, setData} from './writes.js';

const PAGE = 50;
const DELETIONS_SHOWN = 5;
const DELETIONS_MAX = 1000;
const PATHS_SHOWN = 8;
const OPERATIONS = {
  create: {label: 'Created', tone: 'good'},
  setData: {label: 'Data changed', tone: 'info'},
  setACL: {label: 'ACL changed', tone: 'warn'},
  delete: {label: 'Deleted', tone: 'bad'},
  deleteContainer: {label: 'Expired', tone: 'none'},
  closeSession: {label: 'Session closed', tone: 'none'},
  reconfig: {label: 'Reconfigured', tone: 'warn'},
};
const LINE_CLASSES = {'+': 'added', '-': 'removed', '@': 'hunk'};

const nextZxid = zxid => `0x${(BigInt(zxid) + 1n).toString(16)}`;

function aclDiff({aclBefore, aclAfter}) {
  const before = aclBefore ?? [];
  const after = aclAfter ?? [];
  return [...before.map(entry => (after.includes(entry) ? ' ' : '-') + entry),
    ...after.filter(entry => !before.includes(entry)).map(entry => `+${entry}`)];
}

/** Resolves to a message, a path to show and whether the result is complete, unless the user cancels. Shows the result of a dry run first. */
export async function undelete(path, parameters = {}) {
  notice(`Searching the history for the deletion of ${path}…`, true);
  const plan = await whileDisplayed(post('undelete', {path, ...parameters}));
  notice('');
  const {deletion} = plan;
  return ask(`Undelete ${deletion.root}?`, [
    element('p', {}, `Session ${deletion.session} deleted ${plural(deletion.znodes, 'znode')} at ${dateTime(deletion.time)}. `
      + 'Undelete restores the state just before that, and changes no other znode.'),
    element('dl', {}, [['To be restored', plan.created], ['Existing, left as they are', plan.existing], ['Ephemeral, not restored', plan.ephemeral]]
      .map(([label, number]) => [element('dt', {}, label), element('dd', {}, count(number))])),
    plan.paths.length > 0 && element('pre', {}, plan.paths.slice(0, PATHS_SHOWN).join('\n')
      + (plan.created > PATHS_SHOWN ? `\n… and ${count(plan.created - PATHS_SHOWN)} more` : '')),
    [...plan.notes, ...plan.warnings].map(note => element('p', {class: 'callout warn'}, sentence(note))),
  ], `Restore ${plural(plan.created, 'znode')}`, async () => {
    const result = await confirmed(post('undelete', {path, ...parameters, dryRun: false, deletion: deletion.lastZxid}));
    // An attempt whose response was lost, or another client, may have restored znodes since the dry run.
    const early = result.existing - plan.existing;
    const message = [`Restored ${plural(result.created, 'znode')}${result.complete ? '' : ', but the result is incomplete'}.`,
      ...early > 0 ? [`${plural(early, 'znode')} had been restored already.`] : [], ...result.notes.map(sentence)].join(' ');
    return {message, path: deletion.root, complete: result.complete};
  }, {cancelable: false});
}

/**
 * Sets a znode to its value before a change, unless it changes while the dialog is open. Resolves to null if the user cancels.
 *
 * @param later the number of later changes of the same znode in the same multi
 */
async function revert({path, zxid, time}, later) {
  const {changes} = await whileDisplayed(get('history', {path, since: zxid, before: nextZxid(zxid), limit: later + 1, data: true}));
  const earlier = changes[later]?.dataBefore;
  if (earlier === undefined) {
    throw new Error(`The value of ${path} before this change is not available in the history.`);
  }
  const current = await whileDisplayed(get('znode', {path}));
  const value = (label, data) => [element('h3', {}, label), element('pre', {tabindex: 0, 'aria-label': label}, read(bytesOf(data ?? '')).shown || '(empty)')];
  return ask(`Revert ${path}?`, [
    (current.mzxid !== zxid || later > 0) && element('p', {class: 'callout warn'}, `This znode was written again at ${dateTime(current.mtime)}. Reverting replaces that value too.`),
    value('Current value', current.data),
    value(`Value before the change at ${dateTime(time)}`, earlier),
  ], 'Revert', () => setData(current, earlier === null ? null : bytesOf(earlier)), {danger: true, wide: true, cancelable: false});
}

export class HistoryView {
  /** @param restore called with the path and parameters of an undelete; null if the user may not write */
  constructor(path, restore) {
    this.path = path;
    this.restore = restore;
    this.run = 0;
    this.recursive = element('input', {type: 'checkbox', checked: true, change: () => this.reload()});
    this.range = element('p', {class: 'kind'});
    this.state = element('p', {role: 'status'});
    this.deletions = element('div', {id: 'deletions', class: 'stack', hidden: true});
    this.list = element('ol', {class: 'changes'});
    this.more = element('button', {hidden: true, click: () => this.load(this.oldest)}, 'Load older changes');
    this.box = element('div', {id: 'history', class: 'stack'},
      element('div', {class: 'actions'}, element('label', {class: 'choice'}, this.recursive, 'Include descendants'),
        element('button', {click: () => this.reload()}, 'Refresh'), this.range),
      this.deletions, this.list, this.state, element('div', {}, this.more));
  }

  reload() {
    this.list.replaceChildren();
    return this.load();
  }

  async load(before) {
    const run = ++this.run;
    this.more.hidden = true;
    this.state.className = '';
    this.state.textContent = 'Reading the transaction log…';
    try {
      const page = await get('history', {path: this.path, recursive: this.recursive.checked, limit: PAGE, ...before ? {before} : {}});
      if (run === this.run) {
        this.append(page);
        await (before || this.loadDeletions(DELETIONS_SHOWN));
      }
    } catch (failure) {
      if (run === this.run) {
        this.state.className = 'callout warn';
        this.state.textContent = failure.message;
        this.more.hidden = !before;
        // Listing the deletions needs little memory, so it also works if a znode is too large for the changes.
        await (failure.status === 413 && told(() => this.loadDeletions(DELETIONS_SHOWN)));
      }
    }
  }

  async loadDeletions(limit) {
    const {deletions, groups, more} = await get('deletions', {path: this.path, limit, grouped: true});
    const undo = deletion => this.restore && element('button', {click: () => told(() => this.restore(this.path, {deletion: deletion.lastZxid}))}, 'Undelete');
    const table = new Table('Recent deletions', [
      textColumn('Time', 'time', {cell: deletion => dateTime(deletion.time), class: 'text'}),
      textColumn('Session', 'session', {class: 'mono secondary'}),
      textColumn('Root path', 'root', {class: 'mono text'}),
      numberColumn('Znodes', 'znodes'),
      {title: '', cell: undo},
    ]);
    const older = limit < DELETIONS_MAX
      ? element('button', {click: () => told(() => this.loadDeletions(DELETIONS_MAX))}, 'Load older deletions')
      : element('p', {class: 'kind'}, 'zkTool.sh undelete --list shows older deletions.');
    this.deletions.hidden = deletions.length === 0;
    this.deletions.replaceChildren(
      element('h3', {}, 'Recent deletions'),
      table.show(deletions),
      ...groups.slice(0, limit).map(group => element('p', {class: 'kind path'}, `${count(group.deletions)} more deletions below ${group.parent}`)),
      ...more ? [element('div', {}, older)] : [],
      element('h3', {}, 'Changes'));
  }

  async revert(change, later) {
    if (await revert(change, later)) {
      await this.reload();
      notice(`Reverted ${change.path}.`, true);
    }
  }

  append({range, changes, more, omitted, warnings}) {
    this.range.textContent = (range.fromTime > 0 ? `History reaches back to ${dateTime(range.fromTime)} (zxid ${range.fromZxid}).` : '')
      + range.gaps.map(gap => ` Changes between ${gap.afterZxid} and ${gap.untilZxid} are not in this server's log.`).join('');
    this.list.append(...changes.map(change => this.item(change, changes.filter(({path, zxid}) => path === change.path && zxid === change.zxid))));
    const notes = [...omitted > 0 ? [`${plural(omitted, 'more change')} of this transaction can be listed with zkTool.sh history.`] : [], ...warnings];
    this.list.append(...notes.map(note => element('li', {class: 'callout warn'}, sentence(note))));
    this.oldest = changes.at(-1)?.zxid;
    this.more.hidden = !more;
    this.state.textContent = !this.list.querySelector('.card') ? 'No changes were found in the available history.' : '';
  }

  /** @param related the changes of the same znode in the same transaction, including this one, newest first */
  item(change, related) {
    const later = related.indexOf(change);
    const {label, tone} = OPERATIONS[change.operation] ?? {label: change.operation, tone: 'none'};
    const lines = change.operation === 'setACL' ? aclDiff(change) : change.diff ?? [];
    const revertible = this.restore && change.operation === 'setData' && change.bytesBefore != null;
    // The search for the deletion starts just after this change, so that a later one is not restored instead.
    const before = nextZxid(change.zxid);
    // Undelete skips a znode that one multi has created and deleted.
    const isTemporary = related.slice(later).some(({operation}) => operation === 'create');
    const restorable = this.restore && change.operation === 'delete' && change.type !== 'ephemeral' && !isTemporary;
    return element('li', {class: 'card'},
      element('div', {class: 'actions'},
        element('span', {class: `badge ${tone}`}, label),
        element('strong', {class: 'mono path'}, change.path),
        revertible && element('button', {click: () => told(() => this.revert(change, later))}, 'Revert'),
        restorable && element('button', {click: () => told(() => this.restore(change.path, {before}))}, 'Undelete')),
      element('p', {class: 'kind'}, [dateTime(change.time), `zxid ${change.zxid}`, `session ${change.session}`,
        change.version != null && `version ${change.version}`, change.multi && 'in a multi', change.binary && 'binary'].filter(Boolean).join(' · ')),
      lines.length > 0 && element('pre', {class: 'diff', tabindex: 0},
        lines.map(line => element('span', {class: LINE_CLASSES[line.charAt(0)]}, `${line}\n`))),
      change.diffTruncated && element('p', {class: 'kind'}, 'The diff is truncated.'));
  }
}
