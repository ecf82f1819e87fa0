// The tree of znodes. Children come in pages when they are in sight; a znode that is closed again is forgotten.

import {element, notice, told} from './dom.js';
import {childOf} from './format.js';
import {LongList} from './list.js';
import {get} from './server.js';

const PAGE = 200;
const ROW_HEIGHT = 26;
/** Who scrolls on has seen enough of a place before it is loaded. */
const REST_MILLIS = 40;
const INDENT = 16;

/** The children of an open znode, as far as they are known. */
class Branch {
  constructor(path, parent, index) {
    this.path = path;
    this.parent = parent;
    this.index = index;
    this.depth = parent ? parent.depth + 1 : 0;
    this.total = 0;
    this.list = null;
    this.pages = new Map();
    this.open = new Map();
  }

  /** Stores a page. If the names have changed, the other pages are discarded. */
  take(answer) {
    if (answer.list !== this.list) {
      this.pages.clear();
      this.list = answer.list;
      this.total = answer.total;
    }
    this.pzxid = answer.pzxid;
    this.pages.set(Math.floor(answer.from / PAGE), answer.children);
  }

  /** Whether this branch is still part of the tree. */
  get attached() {
    return !this.parent || this.parent.open.get(this.index) === this && this.parent.attached;
  }

  child(index) {
    return this.pages.get(Math.floor(index / PAGE))?.[index % PAGE];
  }

  /** Returns undefined while the name is not loaded. */
  pathOf(index) {
    const name = this.child(index)?.name;
    return !this.parent ? '/' : name === undefined ? this.open.get(index)?.path : childOf(this.path, name);
  }

  get rows() {
    return [...this.open.values()].reduce((rows, branch) => rows + branch.rows, this.total);
  }

  /** Where a row leads that is so many rows below this znode. */
  at(row) {
    let passed = 0;
    for (const index of [...this.open.keys()].sort((a, b) => a - b)) {
      const branch = this.open.get(index);
      if (row <= index + passed) {
        break;
      }
      if (row <= index + passed + branch.rows) {
        return branch.at(row - index - passed - 1);
      }
      passed += branch.rows;
    }
    return {branch: this, index: row - passed};
  }

  /** The row of a child in the whole tree. */
  rowOf(index) {
    const before = [...this.open].filter(([each]) => each < index).reduce((rows, [, branch]) => rows + branch.rows, 0);
    return index + before + (this.parent ? this.parent.rowOf(this.index) + 1 : 0);
  }
}

export class Tree {
  /** @param shown hears the path of the znode that the reader has gone to */
  constructor(box, shown) {
    this.box = box;
    this.shown = shown;
    this.queue = Promise.resolve();
    this.clear();
    this.list = new LongList(box, ROW_HEIGHT, row => this.draw(row));
    this.wanted = new Map();
    this.loading = new Set();
    box.addEventListener('keydown', event => this.key(event));
    // No button of the previous znode may be reached before the selected one is reported.
    box.addEventListener('focusout', () => this.report());
  }

  clear() {
    this.top = new Branch('', null, 0);
    this.top.take({total: 1, from: 0, children: [{name: '/', children: 1, bytes: 0}]});
    this.active = {branch: this.top, index: 0, path: '/'};
    this.fresh = true;
  }

  /** Runs the changes of the tree one at a time, because each relies on the positions that the previous one left. */
  enqueue(change) {
    const done = this.queue.then(change).finally(() => this.resized());
    this.queue = done.catch(() => {});
    return done;
  }

  reset() {
    return this.enqueue(() => this.clear());
  }

  async open(branch, index) {
    const below = new Branch(branch.pathOf(index), branch, index);
    below.take(await get('children', {path: below.path, count: PAGE}));
    branch.open.set(index, below);
    if (branch.child(index)) {
      branch.child(index).children = below.total;
    }
    return below;
  }

  /** Loads a page. If names were added or removed, the expanded and the selected children are moved to their new positions. */
  async loadPage(branch, parameters) {
    const answer = await get('children', {path: branch.path, count: PAGE, ...parameters});
    if (answer.list !== branch.list) {
      const locate = async path => {
        const name = path.slice(path.lastIndexOf('/') + 1);
        const has = page => page.children.findIndex(child => child.name === name);
        const page = has(answer) >= 0 ? answer : await get('children', {path: branch.path, count: 1, from: 1, at: name});
        return has(page) < 0 ? undefined : page.from + has(page);
      };
      const active = this.active;
      const paths = [...[...branch.open.values()].map(below => below.path), ...active.branch === branch && active.path ? [active.path] : []];
      const indexes = new Map();
      for (const path of paths) {
        indexes.set(path, await locate(path));
      }
      const kept = [...branch.open.values()].filter(below => indexes.get(below.path) !== undefined);
      kept.forEach(below => below.index = indexes.get(below.path));
      branch.open = new Map(kept.map(below => [below.index, below]));
      if (this.active.branch === branch && indexes.get(this.active.path) !== undefined) {
        this.active.index = indexes.get(this.active.path);
      } else if (this.active.branch === branch && this.active.path || !this.active.branch.attached) {
        this.active = {branch: branch.parent, index: branch.index, path: branch.path, missing: true};
      }
    }
    branch.take(answer);
    return answer;
  }

  close(branch, index) {
    branch.open.delete(index);
    this.resized();
  }

  resized() {
    this.list.resize(this.top.rows);
  }

  /** Expands the ancestors of a znode and selects it. If it does not exist, nothing is selected. */
  reveal(path) {
    this.unreported = undefined;
    return this.enqueue(async () => {
      let at = {branch: this.top, index: 0};
      let missing = true;
      try {
        if (this.fresh) {
          await this.open(this.top, 0);
          this.fresh = false;
        }
        for (const name of path.split('/').filter(each => each)) {
          const branch = at.branch.open.get(at.index) ?? await this.open(at.branch, at.index);
          // A position other than 0 uses the server's cached list, which may predate the znode.
          const has = page => page.children.findIndex(child => child.name === name);
          let page = await this.loadPage(branch, {from: 1, at: name});
          page = has(page) >= 0 ? page : await this.loadPage(branch, {at: name, reload: true});
          if (has(page) < 0) {
            return;
          }
          at = {branch, index: page.from + has(page)};
        }
        missing = false;
      } finally {
        this.resized();
        this.go({...at, missing}, false);
      }
    });
  }

  visibleRows() {
    const first = Math.max(0, Math.floor(this.list.first) || 0);
    const rows = [];
    for (let row = first; row < Math.min(this.top.rows, first + this.list.visible + 2); row++) {
      rows.push(this.top.at(row));
    }
    return rows;
  }

  /** Returns the branches with visible rows and their ancestors, parents first, each with the index of one of its relevant rows. */
  visibleBranches() {
    const branches = new Map();
    for (const row of this.visibleRows()) {
      const own = row.branch.open.get(row.index);
      for (let {branch, index} = own ? {branch: own, index: 0} : row; branch.parent && !branches.has(branch);
        index = branch.index, branch = branch.parent) {
        branches.set(branch, index);
      }
    }
    return [...branches].sort(([a], [b]) => a.depth - b.depth);
  }

  visiblePaths() {
    return [...this.visibleBranches().map(([branch]) => branch.path),
      ...this.visibleRows().map(({branch, index}) => branch.pathOf(index)).filter(path => path)];
  }

  /** Applies the current stats of the visible znodes, and reloads the lists of children that have changed. */
  update(stats) {
    return this.enqueue(async () => {
      if (this.fresh && stats.get('/')) {
        await this.open(this.top, 0);
        this.fresh = false;
      }
      for (const {branch, index} of this.visibleRows()) {
        const stat = stats.get(branch.pathOf(index));
        if (stat && branch.child(index)) {
          branch.child(index).children = stat.children;
        }
      }
      for (const [branch, index] of this.visibleBranches()) {
        const stat = stats.get(branch.path);
        if (stat && stat.pzxid !== branch.pzxid && branch.attached) {
          await this.loadPage(branch, {from: index - index % PAGE, reload: true}).catch(failure => {
            // The next update of the parent removes a znode that was just deleted.
            if (failure.status !== 404) {
              throw failure;
            }
          });
        }
      }
    });
  }

  /** The row of the reader; the znode is shown when the reader stays there. */
  go(at, tells = true) {
    const path = at.branch.pathOf(at.index);
    this.active = {...at, path};
    this.list.show(at.branch.rowOf(at.index));
    clearTimeout(this.telling);
    this.unreported = tells && path;
    this.telling = setTimeout(() => this.report(), REST_MILLIS * 3);
  }

  /** Reports the selected znode, unless that has been done. */
  report() {
    const path = this.unreported;
    this.unreported = undefined;
    if (path) {
      this.shown(path);
    }
  }

  draw(row) {
    const {branch, index} = this.top.at(row);
    const child = branch.child(index);
    if (!child) {
      this.want(branch, Math.floor(index / PAGE));
    }
    const active = branch === this.active.branch && index === this.active.index;
    if (active) {
      this.box.setAttribute('aria-activedescendant', `row-${row}`);
    }
    const opens = child?.children > 0;
    const open = branch.open.has(index);
    const made = element('div', {
      role: 'treeitem',
      id: `row-${row}`,
      class: child?.ephemeral ? 'ephemeral' : null,
      'aria-level': branch.depth + 1,
      'aria-setsize': branch.total,
      'aria-posinset': index + 1,
      'aria-expanded': opens ? String(open) : null,
      'aria-selected': String(active && !this.active.missing && this.active.path !== undefined),
      click: () => {
        this.go({branch, index});
        this.report();
      },
      dblclick: () => this.turn({branch, index}),
    },
    element('span', {
      class: 'turn',
      'aria-hidden': 'true',
      click: event => {
        event.stopPropagation();
        this.turn({branch, index});
      },
    }, opens ? open ? '▾' : '▸' : ''),
    element('span', {class: 'name'}, child?.name ?? '…'),
    opens && !this.fresh && element('small', {}, child.children.toLocaleString()));
    made.style.paddingInlineStart = `${branch.depth * INDENT}px`;
    return made;
  }

  turn({branch, index}) {
    if (branch.open.has(index)) {
      this.close(branch, index);
      this.go({branch, index});
    } else if (branch.child(index)?.children > 0) {
      const path = branch.pathOf(index);
      told(() => this.enqueue(() => branch.pathOf(index) === path && !branch.open.has(index) && this.open(branch, index)));
    }
  }

  want(branch, page) {
    this.wanted.set(`${page} ${branch.path}`, {branch, page});
    this.resting ??= setTimeout(() => this.load(), REST_MILLIS);
  }

  async load() {
    // Drawing again tells what is in sight now.
    this.wanted.clear();
    this.list.update();
    const all = [...this.wanted].filter(([key]) => !this.loading.has(key));
    this.resting = undefined;
    for (const [key, {branch, page}] of all) {
      this.loading.add(key);
      const taken = await this.enqueue(() => branch.attached && this.loadPage(branch, {from: page * PAGE}))
        .then(() => true, failure => notice(failure.message));
      this.loading.delete(key);
      if (!taken) {
        // The reader scrolls on when the server is back; to go on by itself would be to ask without an end.
        return;
      }
    }
    if (!this.active.path && this.active.branch.pathOf(this.active.index)) {
      this.go(this.active);
    }
  }

  key(event) {
    const {branch, index} = this.active;
    const row = branch.rowOf(index);
    const last = this.top.rows - 1;
    const to = {
      ArrowDown: row + 1,
      ArrowUp: row - 1,
      PageDown: row + this.list.visible,
      PageUp: row - this.list.visible,
      Home: 0,
      End: last,
    }[event.key];
    if (event.ctrlKey || event.altKey || event.metaKey) {
      return;
    }
    if (to !== undefined) {
      this.go(this.top.at(Math.max(0, Math.min(last, to))));
    } else if (event.key === 'ArrowRight' && branch.open.has(index)) {
      this.go(this.top.at(Math.min(last, row + 1)));
    } else if (event.key === 'ArrowLeft' && !branch.open.has(index)) {
      this.go(branch.parent ? {branch: branch.parent, index: branch.index} : this.active);
    } else if (event.key === 'ArrowRight' || event.key === 'ArrowLeft') {
      this.turn(this.active);
    } else if (event.key === 'Enter' || event.key === ' ') {
      this.go({branch, index});
    } else {
      return;
    }
    event.preventDefault();
  }
}
