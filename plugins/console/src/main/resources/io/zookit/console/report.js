// A view that shows the result of a query, and repeats it on request.

import {element} from './dom.js';
import {clock} from './format.js';
import {filterHash} from './links.js';

/** The user and their permissions, which main.js keeps current. */
export const current = {visitor: {}};

/** Returns how to get a login, to follow the reason why one is needed. */
export const loginAdvice = () => current.visitor.canLogIn ? '' : ' No user can log in; add one to management.console.users in zoo.cfg.';

/** Returns a warning for each part that an ensemble query lacks. */
export const gaps = result => [
  ...result.missing.map(({member, reason}) => `Server ${member} is missing: ${reason}.`),
  ...result.truncated ? ['The list is truncated, so sorting covers only the rows shown. Use a filter.'] : [],
].map(gap => element('p', {class: 'callout warn'}, gap));

export class Report {
  /**
   * @param load receives the filter and the path in the URL, and resolves to the content
   * @param filterLabel describes the filter, if the view has one
   */
  constructor(box, load, filterLabel) {
    this.load = load;
    this.run = 0;
    this.filter = element('input', {type: 'search', name: 'filter', autocomplete: 'off', placeholder: filterLabel, 'aria-label': filterLabel});
    this.hasFilter = Boolean(filterLabel);
    this.state = element('p', {role: 'status'});
    this.content = element('div', {class: 'findings'});
    const submit = event => {
      event.preventDefault();
      if (!this.filter.hidden) {
        history.replaceState(null, '', filterHash(box.id, this.filter.value.trim()));
      }
      this.refresh();
    };
    box.append(element('form', {class: 'actions', submit}, this.filter, element('button', {}, 'Refresh'), this.state), this.content);
  }

  show({path, filter}) {
    this.path = path;
    this.filter.hidden = !this.hasFilter || path !== '/';
    this.filter.value = filter;
    this.content.replaceChildren();
    return this.refresh();
  }

  async refresh() {
    const run = ++this.run;
    this.state.textContent = 'Loading…';
    const content = await this.load(this.filter.value.trim(), this.path)
      .catch(failure => [element('p', {role: 'alert', class: 'callout bad'}, failure.message + (failure.status === 401 ? loginAdvice() : ''))]);
    if (run === this.run) {
      this.state.textContent = `As of ${clock(Date.now())}`;
      this.content.replaceChildren(...content.flat().filter(Boolean));
    }
  }
}
