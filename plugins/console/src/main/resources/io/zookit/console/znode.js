// The selected znode: its value, stat, ACL and history, and the actions that change it.

import {aclTable, editAcl} from './acl.js';
import {ask, confirmDiscard, element, notice, told, visible, whileDisplayed} from './dom.js';
import {Editor, highlight} from './editor.js';
import {childOf, count, dateTime, parentOf, plural} from './format.js';
import {HistoryView, undelete} from './history.js';
import {sessionLink} from './links.js';
import {get, post} from './server.js';
import {ownersReport} from './sessions.js';
import {deleteSubtree, exportSubtree, importSubtree} from './subtree.js';
import {bytesOf, editable, unpacked, written} from './values.js';
import {findZnode, setData, wasSetTo, znodeCreator} from './writes.js';

const change = (millis, zxid) => millis > 0 ? `${dateTime(millis)} · zxid ${zxid}` : `zxid ${zxid}`;

const facts = znode => [
  ['Created', change(znode.ctime, znode.czxid)],
  ['Modified', change(znode.mtime, znode.mzxid)],
  ['Children', `${count(znode.children)} · last change at zxid ${znode.pzxid}`],
  ['Versions', `data ${znode.version} · children ${znode.cversion} · ACL ${znode.aversion}`],
  ['Ephemeral owner', znode.owner && sessionLink(znode.owner)],
].filter(([, value]) => value != null);

const statList = znode => element('dl', {}, facts(znode).map(([name, fact]) => [element('dt', {}, name), element('dd', {}, fact)]));
const button = (label, action, attributes = {}) => element('button', {...attributes, click: () => told(action)}, label);
const heading = (title, ...content) => element('div', {class: 'heading'}, element('h3', {}, title), ...content);
const languageOf = kind => kind.endsWith('JSON') ? 'json' : kind.endsWith('XML') ? 'xml' : 'text';

/** Rejects if any znode of a subtree cannot be deleted. */
async function checkDeletion(path) {
  const preview = parameters => whileDisplayed(post('preview-delete', parameters).catch(failure => {
    throw new Error(`Cannot delete ${path}. ${failure.message} Nothing was deleted.`);
  }));
  for (let step = await preview({path}); !step.done; step = await preview({id: step.id})) {
    notice(`Checking the permissions below ${path}: ${plural(step.checked, 'znode')} so far…`, true);
  }
  notice('');
}

export class ZnodeView {
  /**
   * @param box where it is shown
   * @param navigate called with a view and a path; resolves when they are displayed
   * @param appeared called with the path when the displayed znode is created by another client
   */
  constructor(box, navigate, appeared) {
    this.box = box;
    this.navigate = navigate;
    this.appeared = appeared;
    this.visitor = {};
    this.run = 0;
  }

  get dirty() {
    return this.editor?.dirty ?? false;
  }

  /** Disables the displayed content, which stays until the next one replaces it. */
  close() {
    for (const part of this.box.children) {
      part.setAttribute('aria-disabled', 'true');
    }
    this.discard();
  }

  /** Discards an edit, and the results of requests that are still running. */
  discard() {
    this.editor?.close();
    this.editor = null;
    this.znode = undefined;
    return ++this.run;
  }

  header(view, ...actions) {
    const tab = (name, label) => button(label, () => this.navigate(name, this.path), {'aria-pressed': String(name === view)});
    return element('div', {class: 'title'}, element('h2', {class: 'mono'}, this.path),
      element('div', {class: 'actions'},
        element('div', {class: 'segments', role: 'group', 'aria-label': 'Znode views'}, tab('znodes', 'Data'), tab('owners', 'Lock'), tab('history', 'History')),
        actions));
  }

  render(...content) {
    const focused = this.box.contains(document.activeElement) && document.activeElement.matches('button') && document.activeElement.textContent;
    this.box.replaceChildren(...content.flat().filter(Boolean));
    [...this.box.querySelectorAll('button')].find(each => each.textContent === focused)?.focus();
  }

  async showHistory(path) {
    this.close();
    this.path = path;
    const history = new HistoryView(path, this.visitor.writes ? (deleted, parameters) => this.undelete(deleted, parameters) : null);
    this.render(this.header('history'), history.box);
    await history.load();
  }

  /** The query reads the sessions of all members, so it runs only on request. */
  async showOwners(path) {
    this.close();
    this.path = path;
    const box = element('div', {id: 'lock', class: 'stack'});
    this.render(this.header('owners'), box);
    await ownersReport(box).show({path, filter: ''});
  }

  show(path) {
    this.close();
    this.path = path;
    return this.reload();
  }

  /** Loads the displayed znode again. Its buttons remain usable. */
  async reload() {
    const {path} = this;
    const run = this.discard();
    let znode;
    try {
      znode = await get('znode', {path});
    } catch (failure) {
      if (run === this.run) {
        this.showFailure(failure);
      }
      return;
    }
    const bytes = bytesOf(znode.data);
    const value = await unpacked(bytes);
    if (run === this.run) {
      this.znode = znode;
      await this.showValue(znode, bytes, value);
    }
  }

  showFailure(failure) {
    const missing = failure.status === 404;
    this.znode = null;
    this.settled = missing || failure.status === 403;
    this.render(this.header('znodes'), element('div', {class: 'card empty stack'},
      element('p', {}, failure.message),
      missing && element('p', {class: 'kind'}, 'If it was deleted, its history shows when, and by which session.'),
      missing && this.visitor.writes && element('div', {class: 'actions'},
        button('Undelete', () => this.undelete(this.path), {class: 'main'}), button('Import', () => this.import(this.path)))));
  }

  async showValue(znode, bytes, value) {
    const {path} = znode;
    const {writes} = this.visitor;
    const isWhole = bytes.length === znode.bytes;
    const text = element('pre', {tabindex: 0, 'aria-label': 'Value', class: 'ace-zookit', hidden: bytes.length === 0}, value.shown);
    const old = this.box.querySelector('h2')?.textContent === visible(path) && this.box.querySelector('pre.ace-zookit');
    const scrollTop = old ? old.scrollTop : 0;
    this.render(
      this.header('znodes',
        writes && !znode.owner && button('New child', () => this.create(path)),
        button('Export', async () => notice(await exportSubtree(path), true)),
        writes && !znode.owner && button('Import', () => this.import(path)),
        writes && path !== '/' && button('Delete', () => this.remove(znode), {class: 'danger'})),
      heading('Value',
        element('p', {class: 'kind'}, `${value.kind}, ${plural(znode.bytes, 'byte')}` + (isWhole ? '' : `; showing the first ${count(bytes.length)}`)),
        writes && isWhole && button('Edit', () => this.edit(znode, bytes, value))),
      text,
      heading('Stat'),
      statList(znode),
      heading('ACL', writes && button('Edit ACL', async () => await editAcl(znode, this.visitor.user) && this.navigate('znodes', path))),
      aclTable(znode.acl));
    text.scrollTop = scrollTop;
    await highlight(text, languageOf(value.kind));
  }

  /** Reloads the znode if its stat has changed. An open editor is never replaced. */
  async update(stats) {
    const {znode, path} = this;
    const stat = stats.get(path);
    if (znode === undefined || stat === undefined) {
      return;
    }
    if (this.editor) {
      await this.checkEdit(stat);
    } else if (znode === null) {
      if (stat || !this.settled) {
        await this.reload();
        await (this.znode && this.appeared(path));
      }
    } else if (stat?.mzxid !== znode.mzxid || stat.aversion !== znode.aversion) {
      await this.reload();
    } else if (stat.pzxid !== znode.pzxid) {
      // Only the children have changed. The value stays in place, with any text that the user has selected.
      const {children, cversion, pzxid} = await get('znode', {path}).catch(() => znode);
      if (this.znode === znode && !this.editor) {
        this.box.querySelector('dl').replaceWith(statList(Object.assign(znode, {children, cversion, pzxid})));
      }
    }
  }

  /** Shows whether another client has changed the znode that is being edited. */
  async checkEdit(stat) {
    const {editor, path} = this;
    // While the editor is saving, the change may be its own.
    if (editor.readOnly) {
      return;
    }
    if (stat && stat.mzxid !== this.znode.mzxid && await this.findLostSave()) {
      notice(`The earlier save of ${path} was applied.`, true);
      await (editor.dirty || editor.readOnly || this.show(path));
    }
    const {znode} = this;
    if (this.editor !== editor) {
      return;
    }
    // The stat is also missing if the login has ended, and the znode is protected.
    const changed = stat ? BigInt(stat.mzxid) > BigInt(znode.mzxid) : await findZnode(path).then(found => !found, () => false);
    if (this.editor === editor && this.znode === znode && !editor.readOnly) {
      this.conflict.hidden = !changed;
    }
  }

  /** Resolves to whether a save that seemed to fail has been applied. The edit then continues from its result. */
  async findLostSave() {
    const {editor, znode, failedSaves} = this;
    const current = failedSaves.length > 0 && await findZnode(znode.path);
    const applied = failedSaves.find(({data}) => wasSetTo(data, znode, current));
    if (!applied || this.editor !== editor || this.znode !== znode) {
      return false;
    }
    this.znode = current;
    this.failedSaves = [];
    editor.original = applied.text;
    return true;
  }

  /** Saves the editor's data. A conflict with an earlier save of the same editor is no conflict. */
  async write(data) {
    const {editor, znode} = this;
    try {
      await setData(znode, data);
    } catch (failure) {
      await (failure.status === 409 && this.editor === editor && this.findLostSave());
      if (failure.status !== 409 || this.editor !== editor || this.znode === znode) {
        throw failure;
      }
      await setData(this.znode, data);
    }
  }

  async edit(znode, bytes, value) {
    const old = editable(bytes);
    const editor = await Editor.create(old.text, old.hex ? 'hex' : languageOf(value.kind));
    if (this.path !== znode.path || this.editor || !this.box.querySelector('pre.ace-zookit:not([aria-disabled])')) {
      editor.close();
      return;
    }
    this.discard();
    this.znode = znode;
    this.editor = editor;
    this.failedSaves = [];
    this.conflict = element('p', {class: 'callout warn', role: 'alert', hidden: true},
      'Another client has modified or deleted this znode, so your edit cannot be saved. Copy your text, then select Cancel to load the current value.');
    const save = async () => {
      const error = editor.jsonError;
      if (error && !await ask('Save invalid JSON?', [element('p', {}, error)], 'Save anyway', () => true, {danger: true})) {
        return;
      }
      // The user may have left while the question was open.
      if (this.editor !== editor) {
        return;
      }
      const {text} = editor;
      const data = written(text, old);
      // Text that is typed from now on would not be saved.
      editor.readOnly = true;
      try {
        await this.write(data);
      } catch (failure) {
        if (this.editor === editor) {
          editor.readOnly = false;
          this.failedSaves.push({text, data});
          this.conflict.hidden &&= failure.status !== 409;
        }
        throw failure;
      }
      if (this.editor === editor) {
        await this.show(znode.path);
      }
    };
    this.render(
      element('div', {class: 'title'}, element('h2', {class: 'mono'}, znode.path), element('div', {class: 'actions'},
        button('Cancel', async () => (!this.dirty || await confirmDiscard()) && this.show(znode.path)),
        button('Save', save, {class: 'main'}))),
      this.conflict, editor.toolbar, editor.area);
    editor.focus();
  }

  async create(parent) {
    const name = element('input', {name: 'name', required: true, autocomplete: 'off'});
    const value = element('textarea', {name: 'value', spellcheck: 'false', rows: 5});
    const create = znodeCreator();
    const path = await ask(`New child of ${parent}`, [
      element('label', {}, 'Name', name),
      element('label', {}, 'Value', value),
      element('label', {class: 'choice'}, element('input', {type: 'checkbox', name: 'own'}), 'Restrict access to my user'),
    ], 'Create', async form => {
      const path = childOf(parent, name.value);
      await create(path, new TextEncoder().encode(value.value), form.has('own'));
      return path;
    }, {dirty: () => name.value !== '' || value.value !== ''});
    if (path) {
      await this.navigate('znodes', path);
    }
  }

  async remove(znode) {
    await checkDeletion(znode.path);
    if (await deleteSubtree(znode)) {
      await this.navigate('znodes', parentOf(znode.path));
      notice(`Deleted ${znode.path}.`, true);
    }
  }

  async import(path) {
    const result = await importSubtree(path);
    if (result) {
      await this.navigate('znodes', result.path);
      notice(result.message, true);
    }
  }

  async undelete(path, parameters) {
    const result = await undelete(path, parameters);
    if (result) {
      await this.navigate('znodes', result.path);
      notice(result.message, result.complete);
    }
  }
}
