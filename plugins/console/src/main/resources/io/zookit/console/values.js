// What the bytes of a znode are, and how a person reads and writes them.

const HEX_BYTES_MAX = 64 * 1024;
const UNPACKED_BYTES_MAX = 1024 * 1024;
const LINE_BYTES = 16;
const LINE_ENDING = /\r\n|\r|\n/g;

export const bytesOf = base64 => Uint8Array.from(atob(base64), letter => letter.charCodeAt(0));

function textOf(bytes) {
  try {
    const text = new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytes);
    // eslint-disable-next-line no-control-regex
    return /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]/.test(text) ? null : text;
  } catch {
    return null;
  }
}

/** Breaks and indents JSON between its parts, each of which stays as it is written: a parser would round large numbers. */
export function brokenJson(text) {
  let depth = 0;
  const line = () => '\n' + '  '.repeat(depth);
  const parts = text.match(/"(?:[^"\\]|\\.)*"|[{[]\s*[}\]]|[{}[\],:]|[^\s{}[\],:"]+/g) ?? [];
  return parts.map(part => {
    switch (part) {
      case '{': case '[': depth++; return part + line();
      case '}': case ']': depth--; return line() + part;
      case ',': return part + line();
      case ':': return ': ';
      default: return part;
    }
  }).join('');
}

function isJson(text) {
  try {
    return /^\s*[{[]/.test(text) && typeof JSON.parse(text) === 'object';
  } catch {
    return false;
  }
}

/** A time between 2001 and 2286 in milliseconds, which is what a number of 13 digits mostly is. */
const timeIn = text => /^[1-9]\d{12}$/.test(text) ? `, as a time ${new Date(Number(text)).toISOString()}` : '';

/** Addresses, bytes and the letters among them, a line for every 16 bytes. */
export function hexLines(bytes) {
  const lines = [];
  for (let at = 0; at < Math.min(bytes.length, HEX_BYTES_MAX); at += LINE_BYTES) {
    const part = [...bytes.subarray(at, at + LINE_BYTES)];
    const letters = part.map(byte => byte > 31 && byte < 127 ? String.fromCharCode(byte) : '.').join('');
    lines.push(`${at.toString(16).padStart(8, '0')}  ${hex(part).padEnd(LINE_BYTES * 3)} ${letters}`);
  }
  return lines.join('\n') + (bytes.length > HEX_BYTES_MAX ? `\n… ${(bytes.length - HEX_BYTES_MAX).toLocaleString()} more bytes` : '');
}

const hex = bytes => Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join(' ');

function numberIn(bytes) {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return bytes.length === 8 ? `, as a number ${view.getBigInt64(0)}`
    : bytes.length === 4 ? `, as a number ${view.getInt32(0)}` : '';
}

/** What bytes are: a word for it, and text to show. */
export function read(bytes) {
  const text = textOf(bytes);
  if (bytes.length === 0) {
    return {kind: 'empty', shown: ''};
  }
  if (text === null) {
    return {kind: `binary${numberIn(bytes)}`, shown: hexLines(bytes)};
  }
  if (isJson(text)) {
    return {kind: 'JSON', shown: brokenJson(text)};
  }
  if (/^\s*<[?!A-Za-z][^]*>\s*$/.test(text)) {
    return {kind: 'XML', shown: text.includes('\n') ? text : text.replace(/></g, '>\n<')};
  }
  return {kind: /^\s*[-+]?\d+(\.\d+)?\s*$/.test(text) ? `number${timeIn(text.trim())}` : 'text', shown: text};
}

/** As {@link read}, but what is packed by gzip is unpacked, a megabyte at most. */
export async function unpacked(bytes) {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) {
    return read(bytes);
  }
  const chunks = [];
  let length = 0;
  try {
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')).getReader();
    for (let next = await reader.read(); !next.done && length < UNPACKED_BYTES_MAX; next = await reader.read()) {
      chunks.push(next.value);
      length += next.value.length;
    }
    await reader.cancel();
  } catch {
    return read(bytes);
  }
  const value = read(new Uint8Array(await new Blob(chunks).arrayBuffer()));
  return {...value, kind: `gzip-compressed ${value.kind}`};
}

/** What can be edited: text as it is, anything else as bytes. */
export function editable(bytes) {
  const text = textOf(bytes);
  return text === null ? {hex: true, text: hex(bytes)} : {hex: false, text};
}

/**
 * Restores the line endings of the original text, which the editor has turned into LF. An unchanged line keeps its own ending. Any other line gets
 * the ending of the line in whose place it is.
 */
function withLineEndings(edited, original) {
  const endings = original.match(LINE_ENDING) ?? ['\n'];
  const old = original.split(LINE_ENDING);
  const lines = edited.split('\n');
  const common = Math.min(old.length, lines.length);
  let head = 0;
  let tail = 0;
  while (head < common && lines[head] === old[head]) {
    head++;
  }
  while (head + tail < common && lines.at(-1 - tail) === old.at(-1 - tail)) {
    tail++;
  }
  // Between the unchanged start and end, lines are recognized by their text.
  const rowsByText = new Map(old.map(line => [line, []]));
  for (let row = old.length - tail - 1; row >= head; row--) {
    rowsByText.get(old[row]).push(row);
  }
  let row = -1;
  return lines.slice(0, -1).map((line, index) => {
    row = index < head ? index : index >= lines.length - tail ? index - lines.length + old.length : rowsByText.get(line)?.pop() ?? row + 1;
    return line + (endings[row] ?? endings.at(-1));
  }).join('') + lines.at(-1);
}

/** Returns the bytes of an edited text, given the result of {@link editable} from which the edit started. */
export function written(text, original) {
  if (!original.hex) {
    return new TextEncoder().encode(withLineEndings(text, original.text));
  }
  const digits = text.replace(/\s/g, '');
  if (!/^([0-9a-fA-F]{2})*$/.test(digits)) {
    throw new Error('Enter two hexadecimal digits for each byte.');
  }
  return Uint8Array.from(digits.match(/../g) ?? [], each => parseInt(each, 16));
}
