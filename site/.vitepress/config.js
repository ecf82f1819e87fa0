import {readFileSync} from 'node:fs';
import {posix} from 'node:path';

/** Builds the sidebar from the headings and lists of the documentation index. */
function sidebar() {
  const sections = [];
  let group;
  for (const line of readFileSync(new URL('../target/pages/docs/index.md', import.meta.url), 'utf8').split('\n')) {
    const heading = /^(###?) (.+)/.exec(line);
    const entry = /^- \[(.+?)\]\((.+?)\)/.exec(line);
    if (heading) {
      group = {text: heading[2], collapsed: sections.length > 1, items: []};
      (heading[1] === '##' ? sections : sections.at(-1).items).push(group);
    } else if (entry) {
      group.items.push({text: entry[1], link: posix.join('/docs', entry[2])});
    }
  }
  return sections;
}

/** Shows indented code like fenced code, which scrolls and has a copy button. */
function fenceIndentedCode(state) {
  for (const token of state.tokens) {
    if (token.type === 'code_block') {
      token.type = 'fence';
    }
  }
}

/** Marks the table cells that need a minimum width. */
function markLongCells({tokens}) {
  tokens.forEach((token, index) => {
    if (token.type === 'td_open' && tokens[index + 1].content.split(' ').length > 20) {
      token.attrJoin('class', 'long');
    }
  });
}

export default {
  title: 'Zookit',
  description: 'A coordination server that is compatible with Apache ZooKeeper',
  srcDir: 'target/pages',
  outDir: 'target/html',
  cacheDir: 'target/cache',
  ignoreDeadLinks: 'localhostLinks',
  transformPageData: page => {
    // The tables of keys need the full width.
    page.frontmatter.aside = page.relativePath !== 'docs/configuration.md';
  },
  markdown: {
    // Angle brackets and braces in the pages are text.
    html: false,
    attrs: {disable: true},
    // The same anchors as in the repository.
    anchor: {slugify: heading => heading.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-')},
    config: markdown => {
      markdown.core.ruler.push('fence-indented-code', fenceIndentedCode);
      markdown.core.ruler.push('mark-long-cells', markLongCells);
    },
  },
  themeConfig: {
    nav: [
      {text: 'Contents', link: '/docs/'},
      {text: 'Configuration', link: '/docs/configuration'},
      {text: 'Runbook', link: '/docs/runbook'},
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        miniSearch: {
          searchOptions: {
            combineWith: 'AND',
            // Introductions and task pages rank above the long reference tables.
            boostDocument: id => (/\/docs\/(start|concepts|operate|develop|runbook)/.test(id) ? 2 : 1),
          },
        },
      },
    },
  },
};
