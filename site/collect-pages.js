// Copies the README, and every file that its links reach, to target/pages.
import {cpSync, mkdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {posix} from 'node:path';

const root = new URL('../', import.meta.url);
const pages = new URL('target/pages/', import.meta.url);
const RELATIVE_LINK = /\]\(([^)#:]+)(?=[)#])/g;

const isImage = path => /\.(png|svg)$/.test(path);

/** Returns the path that a file has on the site. Text files other than Markdown become pages too. */
function sitePath(path) {
  return isImage(path) || path.endsWith('.md') ? path.replace(/README\.md$/, 'index.md') : `${path}.md`;
}

// Iterating over a Set also visits the entries that are added during the loop.
const files = new Set(['README.md']);

function toPage(file) {
  const text = readFileSync(new URL(file, root), 'utf8');
  if (!file.endsWith('.md')) {
    return `# ${posix.basename(file)}\n\n~~~${posix.extname(file).slice(1)}\n${text}~~~\n`;
  }
  return text.replace(RELATIVE_LINK, (_, link) => {
    files.add(posix.join(posix.dirname(file), link));
    return `](${sitePath(link)}`;
  });
}

rmSync(pages, {recursive: true, force: true});
for (const file of files) {
  const target = new URL(sitePath(file), pages);
  mkdirSync(new URL('.', target), {recursive: true});
  if (isImage(file)) {
    cpSync(new URL(file, root), target);
  } else {
    writeFileSync(target, toPage(file));
  }
}
