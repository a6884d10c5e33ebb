// Elements and number formats. Strings become text nodes here; the console never parses HTML.

export const byId = id => document.getElementById(id);
export const sum = values => values.reduce((total, value) => total + value, 0);

/** Creates an element from a name such as 'span.badge.good'. */
export function element(name, ...children) {
  const [tag, ...classes] = name.split('.');
  const node = document.createElement(tag);
  node.classList.add(...classes);
  node.append(...children);
  return node;
}

/** Replaces an element's content, unless it is unchanged or the user has selected text in it. */
export function show(id, ...children) {
  const target = byId(id);
  const next = target.cloneNode();
  next.append(...children);
  const selection = getSelection();
  const selected = !selection.isCollapsed && target.contains(selection.anchorNode);
  if (!selected && !next.isEqualNode(target)) {
    target.replaceChildren(...next.childNodes);
  }
}

/** A column is [heading, function from a row to its cell, optional class]. */
export function table(rows, emptyText, columns) {
  if (rows.length === 0) {
    return element('p.empty', emptyText);
  }
  const line = (tag, content) => element('tr', ...columns.map(([heading, cell, style]) =>
    element(style ? `${tag}.${style}` : tag, ...[content(heading, cell)].flat())));
  return element('table',
    element('thead', line('th', heading => heading)),
    element('tbody', ...rows.map(row => line('td', (_, cell) => cell(row)))));
}

export const badge = (text, tone) => element(`span.badge.${tone}`, text.toLowerCase());
export const bar = (value, max) => Object.assign(element('progress'), {max: max || 1, value});

export const count = value => Math.round(value).toLocaleString('en');
export const percent = share => `${Number((share * 100).toFixed(1))}%`;
export const moment = millis => new Date(millis).toLocaleString([],
  {weekday: 'short', hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23'});
export const dateTime = millis =>
  new Date(millis).toLocaleString([], {dateStyle: 'medium', timeStyle: 'medium'});

function scaled(value, units) {
  const [size, name] = units.findLast(([size]) => value >= size) ?? units[0];
  return `${Number((value / size).toPrecision(3))} ${name}`;
}

export const bytes = value =>
  scaled(value, ['B', 'KiB', 'MiB', 'GiB', 'TiB'].map((name, power) => [1024 ** power, name]));
export const duration = seconds =>
  scaled(seconds, [[1e-6, 'µs'], [1e-3, 'ms'], [1, 's'], [60, 'min'], [3600, 'h'], [86400, 'd']]);
