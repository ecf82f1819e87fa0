// Displays and edits the ACL of a znode.

import {ask, element} from './dom.js';
import {postChange} from './server.js';
import {confirmed, findZnode} from './writes.js';

const PERMISSIONS = {c: 'Create', d: 'Delete', r: 'Read', w: 'Write', a: 'Admin'};
const ID_EXAMPLES = {world: 'anyone', auth: 'empty: the current user', digest: 'user:hash', ip: '10.0.0.0/8', x509: 'CN=client', sasl: 'principal'};

/** Parses scheme:id:permissions; the id may contain colons. */
function parse(text) {
  const first = text.indexOf(':');
  const last = text.lastIndexOf(':');
  return {scheme: text.slice(0, first), id: text.slice(first + 1, last), letters: text.slice(last + 1)};
}

export function aclTable(acl) {
  return element('table', {id: 'acl'}, element('tbody', {}, acl.map(parse).map(({scheme, id, letters}) => element('tr', {},
    element('td', {class: 'mono wide'}, `${scheme}:${id}`),
    element('td', {}, [...letters].map(letter => PERMISSIONS[letter]).join(', ') || 'No permissions')))));
}

class EntryRow {
  constructor({scheme, id, letters}, remove) {
    this.id = element('input', {value: id, 'aria-label': 'Id', autocomplete: 'off', spellcheck: 'false'});
    this.scheme = element('input', {value: scheme, 'aria-label': 'Scheme', placeholder: 'Scheme', list: 'schemes', required: true, pattern: '[^:]+', autocomplete: 'off',
      input: () => this.hint()});
    this.boxes = Object.keys(PERMISSIONS).map(value => element('input', {type: 'checkbox', value, checked: letters.includes(value)}));
    this.box = element('div', {class: 'entry'}, this.scheme, this.id,
      this.boxes.map(box => element('label', {class: 'choice'}, box, PERMISSIONS[box.value])),
      element('button', {type: 'button', class: 'link', click: () => remove(this)}, 'Remove'));
    this.hint();
  }

  hint() {
    this.id.placeholder = Object.hasOwn(ID_EXAMPLES, this.scheme.value) ? ID_EXAMPLES[this.scheme.value] : 'Id';
  }

  get text() {
    return `${this.scheme.value}:${this.id.value}:${this.boxes.filter(box => box.checked).map(box => box.value).join('')}`;
  }
}

/** Returns a warning if the ACL does not clearly leave the user in control of the znode. */
function lockoutWarning(entries, user) {
  const own = entries.map(parse).filter(({scheme, id}) =>
    scheme === 'world' || scheme === 'auth' || scheme === 'digest' && id.startsWith(`${user}:`));
  const has = letter => own.some(({letters}) => letters.includes(letter));
  if (!has('a')) {
    return `No entry grants Admin to ${user}. You may be unable to change this ACL again.`;
  }
  return has('r') ? '' : `No entry grants Read to ${user}. You may be unable to open this znode in the console.`;
}

/** Resolves to whether the ACL of a znode has been set to some entries since it was displayed. */
async function wasAclSetTo(entries, znode, user) {
  // The server replaces the scheme auth with the user's digest, and removes duplicates.
  const normalized = acl => [...new Set(acl.map(entry =>
    entry.startsWith('auth:') || entry.startsWith(`digest:${user}:`) ? `auth::${parse(entry).letters}` : entry))].sort().join('\n');
  const current = await findZnode(znode.path);
  return current?.czxid === znode.czxid && current.aversion !== znode.aversion && normalized(current.acl) === normalized(entries);
}

/** Resolves to true if the ACL was saved. */
export function editAcl(znode, user) {
  const rows = new Set();
  const entries = () => [...rows].map(row => row.text);
  const warning = element('p', {class: 'callout warn', role: 'status'});
  const check = () => {
    warning.textContent = lockoutWarning(entries(), user);
    warning.hidden = !warning.textContent;
  };
  const list = element('div', {class: 'entries', input: check});
  const add = entry => {
    const row = new EntryRow(entry, removed => {
      rows.delete(removed);
      removed.box.remove();
      check();
    });
    rows.add(row);
    list.append(row.box);
    check();
    return row;
  };
  for (const entry of znode.acl) {
    add(parse(entry));
  }
  return ask(`Edit the ACL of ${znode.path}`, [
    element('p', {class: 'kind'}, 'An ACL applies to this znode only, not to its children.'),
    list,
    element('datalist', {id: 'schemes'}, Object.keys(ID_EXAMPLES).map(value => element('option', {value}))),
    element('div', {}, element('button', {type: 'button', click: () => add({scheme: '', id: '', letters: 'r'}).scheme.focus()}, 'Add entry')),
    warning,
  ], 'Save', async () => {
    const saved = entries();
    await confirmed(postChange('acl', znode, {version: znode.aversion}, saved.join('\n')), () => wasAclSetTo(saved, znode, user));
  }, {wide: true, dirty: () => entries().join('\n') !== znode.acl.join('\n')});
}
