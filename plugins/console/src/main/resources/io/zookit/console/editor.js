// The value editor and syntax highlighting, based on Ace. Ace is loaded on first use.

import {element} from './dom.js';
import {brokenJson} from './values.js';

const BASE = '/console/ace-editor/';
const LANGUAGES = {text: 'Text', json: 'JSON', xml: 'XML', yaml: 'YAML', properties: 'Properties'};
const HIGHLIGHT_CHARS_MAX = 100_000;

let loading;

function load(tag, attributes) {
  return new Promise((resolve, reject) => {
    // Inserted first, so that the console's own style sheet takes precedence.
    document.head.prepend(element(tag, {...attributes, load: resolve, error: () => reject(new Error('Cannot load the editor.'))}));
  });
}

function loadAce() {
  loading ??= Promise.all([load('script', {src: `${BASE}ace.js`}), load('link', {rel: 'stylesheet', href: `${BASE}ace.css`})]).then(() => {
    const {ace} = globalThis;
    // The content security policy forbids inline styles and workers from blobs.
    ace.config.set('useStrictCSP', true);
    ace.config.set('loadWorkerFromBlob', false);
    ace.config.set('basePath', BASE);
    return ace;
  }, failure => {
    loading = undefined;
    throw failure;
  });
  return loading;
}

/** Colors the text of an element. The text remains in text nodes. */
export async function highlight(box, language) {
  const text = box.textContent;
  if (language === 'text' || text.length > HIGHLIGHT_CHARS_MAX) {
    return;
  }
  const ace = await loadAce();
  const {Mode} = await new Promise(resolve => ace.config.loadModule(['mode', `ace/mode/${language}`], resolve));
  const tokenizer = new Mode().getTokenizer();
  const colored = document.createDocumentFragment();
  let state = 'start';
  text.split('\n').forEach((line, index) => {
    const result = tokenizer.getLineTokens(line, state);
    state = result.state;
    colored.append(index === 0 ? '' : '\n', ...result.tokens.map(token =>
      element('span', {class: `ace_${token.type.replaceAll('.', ' ace_')}`}, token.value)));
  });
  if (colored.textContent === text) {
    box.replaceChildren(colored);
  }
}

export class Editor {
  /** @param language a key of LANGUAGES, or 'hex' for hexadecimal bytes */
  static async create(text, language) {
    return new Editor(await loadAce(), text, language);
  }

  constructor(ace, text, language) {
    const area = element('div', {class: 'editor'});
    this.editor = ace.edit(area, {
      theme: {cssClass: 'ace-zookit'}, useWorker: false, newLineMode: 'unix', showPrintMargin: false, wrap: true, tabSize: 2,
      fontSize: 13, enableKeyboardAccessibility: true, textInputAriaLabel: 'Value',
    });
    this.editor.commands.removeCommand('showSettingsMenu');
    this.editor.commands.removeCommand('openCommandPalette');
    this.editor.session.setValue(text);
    this.original = this.text;
    this.validity = element('span', {role: 'status'});
    this.format = element('button', {type: 'button', click: () => this.editor.setValue(brokenJson(this.text), -1)}, 'Format');
    const select = element('select', {'aria-label': 'Language', change: () => this.setLanguage(select.value)},
      Object.entries(LANGUAGES).map(([value, label]) => element('option', {value, selected: value === language}, label)));
    this.toolbar = element('div', {class: 'actions'},
      language === 'hex' ? element('span', {class: 'kind'}, 'Binary data: two hexadecimal digits for each byte') : select, this.format, this.validity);
    this.area = area;
    this.editor.on('input', () => this.validate());
    this.setLanguage(language === 'hex' ? 'text' : language);
  }

  /** The text, with LF as its only line ending. */
  get text() {
    return this.editor.getValue();
  }

  get dirty() {
    return this.text !== this.original;
  }

  /** The syntax error of the text, or null if it is valid or not meant to be JSON. */
  get jsonError() {
    try {
      if (this.language === 'json') {
        JSON.parse(this.text);
      }
      return null;
    } catch (failure) {
      return failure.message;
    }
  }

  setLanguage(language) {
    this.language = language;
    const {session} = this.editor;
    // Only the JSON worker, which marks the line of an error, is shipped.
    session.setUseWorker(false);
    session.clearAnnotations();
    session.setMode(`ace/mode/${language}`, () => session.setUseWorker(this.language === 'json'));
    this.validate();
  }

  validate() {
    const error = this.jsonError;
    this.format.hidden = this.language !== 'json';
    this.format.disabled = error !== null;
    this.validity.className = error ? 'invalid' : 'valid';
    this.validity.textContent = this.language !== 'json' ? '' : error ? `Invalid JSON: ${error}` : 'Valid JSON';
  }

  set readOnly(value) {
    this.editor.setReadOnly(value);
  }

  get readOnly() {
    return this.editor.getReadOnly();
  }

  focus() {
    this.editor.resize();
    this.editor.focus();
  }

  close() {
    this.editor.destroy();
  }
}
