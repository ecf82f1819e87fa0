// Dialogs for operations on a whole subtree: delete, export and import. Each runs in steps, so it can show progress and be canceled.

import {ask, element, visible, whileDisplayed} from './dom.js';
import {count, plural} from './format.js';
import {get, post, postOnce} from './server.js';
import {confirmed, deleteZnode} from './writes.js';

/** The limit of ImportHandler. */
const PART_BYTES = 512 << 10;
/** The server parses a size as an int, and refuses far smaller files. */
const SIZE_MAX = 2 ** 31 - 1;
const COUNT_UNLIMITED = 2 ** 31 - 1;

const choice = (name, label, checked = false) =>
  element('label', {class: 'choice'}, element('input', {type: 'checkbox', name, checked}), label);

const countSubtree = async path => (await whileDisplayed(get('count', {path}))).count;

/** Resolves to true if the subtree was deleted. */
export async function deleteSubtree(znode) {
  const {path} = znode;
  const total = await countSubtree(path);
  if (total === 1) {
    return ask(`Delete ${path}?`, [element('p', {}, 'This znode has no children.')], 'Delete',
      () => deleteZnode(znode), {danger: true});
  }
  const name = path.slice(path.lastIndexOf('/') + 1);
  const progress = element('p', {role: 'status'});
  const growing = choice('growing', 'Also delete znodes that were created after the count');
  growing.hidden = true;
  let deleted = 0;
  return ask(`Delete ${path} and its descendants?`, [
    element('p', {class: 'callout bad'}, 'This deletes ', element('strong', {}, plural(total, 'znode')),
      ', including ephemeral ones. The deletion may take several steps: if you cancel it, the znodes deleted so far stay deleted.'),
    element('label', {}, element('span', {}, 'Type ', element('strong', {}, name), ' to confirm'),
      element('input', {name: 'name', required: true, autocomplete: 'off', spellcheck: 'false'})),
    growing, progress,
  ], `Delete ${plural(total, 'znode')}`, async (form, signal) => {
    if (visible(form.get('name')) !== visible(name)) {
      throw new Error('The name does not match.');
    }
    const agreed = form.has('growing') ? COUNT_UNLIMITED : total;
    for (let done = false; !done && !signal.aborted;) {
      progress.textContent = `Deleted ${count(deleted)} of ${count(Math.max(total, deleted))}…`;
      const step = await deleteZnode(znode, {count: agreed}).catch(failure => {
        growing.hidden &&= failure.status !== 409;
        progress.textContent = '';
        throw failure;
      });
      deleted += step?.deleted ?? 0;
      done = step?.done ?? true;
    }
  }, {danger: true});
}

function download(name, parts) {
  const href = URL.createObjectURL(new Blob(parts, {type: 'application/octet-stream'}));
  element('a', {href, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Resolves to the parts of an export file, and to the last page, which has the counts. */
async function readExport(path, total, progress, signal) {
  try {
    let page = await get('export', {path});
    const parts = [new Blob([page.text])];
    while (!page.done && !signal.aborted) {
      const {exported, id} = page;
      progress.textContent = `Exported ${count(exported)} of ${count(total)}…`;
      page = await get('export', {id});
      // A browser or a proxy repeats a request whose response was lost, and then gets the next page. The last page has a closing line.
      if (page.text.split('\n').length - (page.done ? 2 : 1) < page.exported - exported) {
        throw new Error('A part of the export was lost in transit. Export again.');
      }
      parts.push(new Blob([page.text]));
    }
    return {page, parts};
  } finally {
    progress.textContent = '';
  }
}

/** Resolves to a message if the subtree was exported. */
export async function exportSubtree(path) {
  const total = await countSubtree(path);
  const name = `${path.slice(1).replace(/[^\w.-]+/g, '-').slice(-100) || 'root'}.jsonl`;
  const progress = element('p', {role: 'status'});
  return ask(`Export ${path}`, [
    element('p', {}, `Saves the data, ACLs and sequence counters of up to ${plural(total, 'znode')} as `, element('strong', {}, name), '.'),
    element('p', {class: 'kind'}, 'Ephemeral znodes are omitted, and concurrent changes may be included in part. You can edit the file, and import it here or with zkCli.sh cp file:NAME PATH.'),
    progress,
  ], 'Export', async (_, signal) => {
    const {page, parts} = await readExport(path, total, progress, signal);
    if (page.exported === 0) {
      throw new Error(`${path} is ephemeral, so there is nothing to export.`);
    }
    if (!signal.aborted) {
      download(name, parts);
    }
    return `Exported ${plural(page.exported, 'znode')} to ${name}${page.ephemerals ? `; omitted ${plural(page.ephemerals, 'ephemeral znode')}` : ''}.`
      + (page.masked ? ` The password hashes of ${plural(page.masked, 'znode')} are hidden, so the file cannot restore those ACLs; that requires the Admin permission.` : '');
  });
}

/** Repeats a step of an import until it is done, and returns its counts. */
async function importStep(id, step, label, progress, signal) {
  try {
    let page = {percent: 0};
    while (!page.done) {
      signal.throwIfAborted();
      progress.textContent = `${label}: ${page.percent}%`;
      page = await post('import', {id, step});
    }
    return page;
  } finally {
    progress.textContent = '';
  }
}

/** Frees the server's copy of the file. The request fails only if that is gone already, or the server is. */
const endImport = id => postOnce('import', {id, step: 'end'}).catch(() => {});

/** Uploads a file, and returns the id of the import and its counts. Fails if the new znodes cannot be created. */
async function previewImport(file, parameters, progress, signal) {
  const {id} = await post('import', {...parameters, step: 'start', size: Math.min(file.size, SIZE_MAX)});
  try {
    for (let at = 0; at < file.size; at += PART_BYTES) {
      signal.throwIfAborted();
      progress.textContent = `Uploading: ${Math.floor(100 * at / file.size)}%`;
      await post('import', {id, step: 'upload', at}, await file.slice(at, at + PART_BYTES).arrayBuffer());
    }
    const counts = await importStep(id, 'preview', 'Comparing', progress, signal);
    signal.throwIfAborted();
    return {id, counts};
  } catch (failure) {
    progress.textContent = '';
    void endImport(id);
    throw failure;
  }
}

/** Resolves to the target path and a message if a file was imported. */
export async function importSubtree(path) {
  const progress = element('p', {role: 'status'});
  const input = element('input', {type: 'file', name: 'file', required: true});
  const plan = await ask('Import a subtree', [
    element('label', {}, 'File from Export or zkCli.sh cp', input),
    element('label', {}, 'Target path, which becomes the top of the exported subtree',
      element('input', {name: 'path', value: path, required: true, autocomplete: 'off', spellcheck: 'false'})),
    choice('acl', 'Apply the ACLs in the file; otherwise new znodes are open to everyone', true),
    progress,
  ], 'Preview', async (form, signal) => {
    const parameters = {path: form.get('path'), ...form.has('acl') ? {} : {noAcl: true}};
    const file = form.get('file');
    try {
      return {name: file.name, path: parameters.path, ...await previewImport(file, parameters, progress, signal)};
    } catch (failure) {
      // A browser cannot read a file that has changed since it was chosen, so a corrected file must be chosen again.
      const isUnreadable = failure instanceof DOMException;
      if (!isUnreadable && failure.status !== 400) {
        throw failure;
      }
      input.value = '';
      input.focus();
      throw new Error(isUnreadable ? `${file.name} has changed or cannot be read. Choose it again.` : `${failure.message} Correct this, and choose the file again.`);
    }
  });
  return plan && confirmImport(plan).finally(() => void endImport(plan.id));
}

function confirmImport({name, path, id, counts}) {
  const progress = element('p', {role: 'status'});
  return ask(`Import ${name} into ${path}?`, [
    element('dl', {}, [['New znodes', counts.missing], ['Existing, with different content', counts.different], ['Existing and identical', counts.identical]]
      .map(([label, number]) => [element('dt', {}, label), element('dd', {}, count(number))])),
    counts.obstacle
      ? element('p', {class: 'callout warn'}, `Existing znodes will be kept, because not all can be overwritten (${counts.obstacle}).`)
      : counts.replaceable > 0 && choice('replace', `Overwrite the ${plural(counts.replaceable, 'znode')} with different content`),
    element('p', {class: 'kind'}, 'Nothing is deleted. The import is not atomic; if it is interrupted, run it again.',
      counts.rehearsed < counts.missing && ` Quotas were checked for ${count(counts.rehearsed)} of the new znodes.`),
    progress,
  ], 'Import', async (form, signal) => {
    const {created, overwritten, kept, refusedCounters} = await confirmed(importStep(id, form.has('replace') ? 'replace' : 'create', 'Writing', progress, signal));
    const message = `Created ${plural(created, 'znode')}`
      + (overwritten ? `, and overwrote ${count(overwritten)} with different content` : '')
      + (kept ? `, and kept ${count(kept)} with different content.` : '.')
      + (refusedCounters ? ` Could not raise ${plural(refusedCounters, 'sequence counter')}, which requires the Create, Delete and Admin permissions; sequential creates there may fail.` : '');
    return {path, message};
  });
}
