// A search through the tree. Each answer tells what was found since the one before, until all was seen or there is enough.

import {element, told} from './dom.js';
import {get} from './server.js';

const ENOUGH = 1000;

export class SearchView {
  /** @param chosen hears the path of what the reader has chosen */
  constructor(form, box, chosen) {
    this.form = form;
    this.box = box;
    this.chosen = chosen;
    this.run = 0;
    form.addEventListener('submit', event => {
      event.preventDefault();
      told(() => form.elements.text.value.trim() ? this.search() : this.end());
    });
    form.elements.text.addEventListener('input', () => form.elements.text.value || this.end());
  }

  end() {
    this.run++;
    this.box.hidden = true;
  }

  async search() {
    const run = ++this.run;
    const state = element('p', {role: 'status'}, 'Searching…');
    const list = element('ul');
    const more = element('button', {hidden: true}, 'More');
    this.box.replaceChildren(element('div', {class: 'actions'}, state, more,
      element('button', {click: () => this.end()}, 'Close')), list);
    this.box.hidden = false;
    const parameters = {path: '/', text: this.form.elements.text.value};
    const next = query => get('search', query).catch(failure => {
      state.textContent = list.childElementCount > 0 ? `${list.childElementCount.toLocaleString()} found before the search failed` : 'The search failed';
      throw failure;
    });
    const first = await next(this.form.elements.values.checked ? {...parameters, values: true} : parameters);
    const take = async (answer, until) => {
      while (run === this.run) {
        list.append(...answer.found.map(path =>
          element('li', {}, element('button', {click: () => told(() => this.chosen(path))}, path))));
        const count = list.childElementCount;
        const stops = answer.done || count >= until;
        state.textContent = `${count.toLocaleString()} found, ${answer.seen.toLocaleString()} znodes searched`
          + (answer.hidden ? `, ${answer.hidden.toLocaleString()} not readable` : '') + (stops ? '' : ' …');
        if (stops) {
          more.hidden = answer.done;
          more.onclick = () => told(async () => {
            more.hidden = true;
            await take(await next({id: answer.id}), count + ENOUGH);
          });
          return;
        }
        answer = await next({id: answer.id});
      }
    };
    await take(first, ENOUGH);
  }
}
