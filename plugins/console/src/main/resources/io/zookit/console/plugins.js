// The table of `zkTool.sh status --plugins`: a row for each plugin, and a column with the versions on each member.

import {element} from './dom.js';
import {NONE} from './format.js';
import {Table, textColumn} from './table.js';

const NAME_COLUMNS = [textColumn('Kind', 'kind'), textColumn('Plugin', 'id')];

const nameOf = plugin => `${plugin.kind} ${plugin.id}`;

function version(member, plugin) {
  if (!member.plugins) {
    return element('span', {title: 'Not reported'}, '?');
  }
  const loaded = member.plugins.find(each => nameOf(each) === nameOf(plugin));
  return loaded ? loaded.version ?? 'loaded' : NONE;
}

export class PluginTable {
  constructor() {
    this.table = new Table('Plugins', NAME_COLUMNS, 'No member has reported its plugins.');
    this.table.box.id = 'plugins';
    this.section = element('section', {hidden: true}, element('div', {class: 'heading'}, element('h2', {}, 'Plugins')), this.table.box);
  }

  show({members, standalone}) {
    const byName = new Map(members.flatMap(member => member.plugins ?? []).map(plugin => [nameOf(plugin), plugin]));
    this.table.columns = [...NAME_COLUMNS, ...members.map(member => ({
      title: standalone ? 'Version' : `Server ${member.id ?? member.address}`,
      cell: plugin => version(member, plugin),
    }))];
    this.table.show([...byName.keys()].sort().map(name => byName.get(name)));
    this.section.hidden = false;
  }
}
