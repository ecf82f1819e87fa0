// Elements of the page. Strings become text nodes and attributes, never markup, whatever a znode holds.

export const byId = id => document.getElementById(id);

/** Escapes the invisible characters that reorder the text around them. */
export const visible = text => text.replace(/[\u202a-\u202e\u2066-\u2069]/g, character => `\\u${character.charCodeAt(0).toString(16)}`);

// The second click of a double click would repeat an action, or press the button that the first click has put under the pointer.
addEventListener('click', event => {
  if (event.detail > 1 && event.target.closest('button')) {
    event.preventDefault();
    event.stopPropagation();
  }
}, {capture: true});

/**
 * Returns a listener that ignores clicks until the previous action of a button has ended, and while an ancestor has aria-disabled. Unlike a
 * disabled button, this one keeps the focus.
 */
const exclusive = (button, action) => async event => {
  if (!button.closest('[aria-disabled]')) {
    button.setAttribute('aria-disabled', 'true');
    try {
      await action(event);
    } finally {
      button.removeAttribute('aria-disabled');
    }
  }
};

/** An element: attributes by name, listeners by the name of their event, and what it contains. */
export function element(tag, attributes = {}, ...content) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      made.addEventListener(name, tag === 'button' && name === 'click' ? exclusive(made, value) : value);
    } else if (value !== false && value != null) {
      made.setAttribute(name, value === true ? '' : value);
    }
  }
  made.append(...content.flat(Infinity).filter(each => each != null && each !== false).map(each => typeof each === 'string' ? visible(each) : each));
  return made;
}

/** Replaces the content only if it differs, which preserves the user's text selection. */
export function render(box, ...content) {
  const next = box.cloneNode(false);
  next.append(...content);
  if (!next.isEqualNode(box)) {
    box.replaceChildren(...next.childNodes);
  }
}

/** Shows an error, or with isInfo a result, until the next action. An empty text hides it. */
export function notice(text, isInfo = false) {
  byId('notice').textContent = visible(text ?? '');
  byId('notice').className = `callout ${isInfo ? 'info' : 'bad'}`;
  byId('notice').hidden = !text;
}

/** Ends an action without a message. */
class Abandoned extends Error {}

/** Awaits a request that prepares a dialog. Abandons the action if the user has left, because the dialog would seem to be about the new view. */
export async function whileDisplayed(request) {
  const {hash} = location;
  const result = await request;
  if (location.hash !== hash) {
    throw new Abandoned();
  }
  return result;
}

/** Runs a step; a failure is shown. */
export async function told(step) {
  try {
    notice('');
    return await step();
  } catch (failure) {
    notice(failure.message);
    return undefined;
  }
}

/** The dirty checks of the open dialogs. */
const dialogs = new Set();

export const hasUnsavedDialog = () => [...dialogs].some(dirty => dirty());

/**
 * Shows a dialog. Resolves to the result of the step, or to null if the dialog is dismissed. A failure of the step is shown in the dialog.
 *
 * @param step receives the form data, and a signal that is aborted when the dialog closes
 * @param options danger and wide select the style; dirty returns whether there is unsaved input; cancelable is false if a running step
 *     cannot be stopped
 */
export function ask(title, fields, action, step, {danger = false, wide = false, dirty = () => false, cancelable = true, cancel = 'Cancel'} = {}) {
  return new Promise(resolve => {
    const closed = new AbortController();
    const problem = element('p', {role: 'alert', class: 'callout bad', hidden: true});
    const submit = element('button', {class: danger ? 'main danger' : 'main'}, action);
    const dismiss = async event => {
      event.preventDefault();
      if (!back.disabled && (!dirty() || await confirmDiscard())) {
        dialog.close();
      }
    };
    const back = element('button', {type: 'button', click: dismiss}, cancel);
    const form = element('form', {
      submit: async event => {
        event.preventDefault();
        submit.disabled = true;
        back.disabled = !cancelable;
        problem.hidden = true;
        try {
          resolve(await step(new FormData(form), closed.signal) ?? true);
          dialog.close();
        } catch (failure) {
          problem.textContent = visible(failure.message);
          problem.hidden = false;
        } finally {
          submit.disabled = back.disabled = false;
        }
      },
    }, element('h2', {}, title), ...fields, problem, element('div', {class: 'actions'}, back, submit));
    const dialog = element('dialog', {
      class: wide && 'wide',
      'aria-label': title,
      cancel: event => event.target === dialog && dismiss(event),
      close: () => {
        closed.abort();
        dialogs.delete(dirty);
        dialog.remove();
        resolve(null);
      },
    }, form);
    dialogs.add(dirty);
    document.body.append(dialog);
    dialog.showModal();
  });
}

export const confirmDiscard = () => ask('Discard unsaved changes?', [element('p', {}, 'Your changes have not been saved.')],
  'Discard', () => true, {danger: true, cancel: 'Keep editing'});
