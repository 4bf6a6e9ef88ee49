// The answer to statements: a chart where there are numbers over time, and tables.

import { h, number, table } from './dom.js';
import { draw } from './chart.js';

/** A browser takes seconds for 100,000 cells. The first tables share the rows. */
const ROWS_AT_ONCE = 200;
const COLUMNS_AT_ONCE = 50;
const TABLES_AT_ONCE = 20;

/** Series with the same columns are one table, with their tags as columns. */
function tablesOf(series) {
  const tables = new Map();
  for (const one of series) {
    const tags = Object.keys(one.tags ?? {});
    const time = one.columns[0] === 'time' ? 1 : 0;
    const columns = [...one.columns.slice(0, time), ...tags, ...one.columns.slice(time)];
    const key = JSON.stringify([one.name, columns]);
    if (!tables.has(key)) {
      tables.set(key, { name: one.name ?? '', columns, rows: [] });
    }
    const values = Object.values(one.tags ?? {});
    for (const row of one.values) {
      tables.get(key).rows.push([...row.slice(0, time), ...values, ...row.slice(time)]);
    }
  }
  return [...tables.values()];
}

function cell(value) {
  return value === null || value === undefined ? h('span', { class: 'dim' }, '–') : String(value);
}

/**
 * A button that shows more of a list, for as long as there is more.
 *
 * @param {{shown: number, step: number, all: number}} counts
 * @param {function(number, number): void} show takes the indexes [from, to) of what comes next
 */
function moreButton(what, { shown, step, all }, show) {
  const button = h('button', { type: 'button', onclick: () => {
    const from = shown;
    shown = Math.min(shown + step, all);
    show(from, shown);
    update();
  } });
  const update = () => {
    button.textContent = `More ${what} (${number(shown)} of ${number(all)})`;
    button.hidden = shown >= all;
  };
  update();
  return button;
}

function shownTable({ name, columns, rows }, firstRows) {
  let height = firstRows;
  let width = COLUMNS_AT_ONCE;
  const view = table(name || 'Answer', [], []);
  const head = view.querySelector('thead tr');
  const body = view.querySelector('tbody');
  const fill = () => {
    head.append(...columns.slice(head.cells.length, width).map(column => h('th', { scope: 'col' }, column)));
    const shown = [...body.rows];
    rows.slice(0, height).forEach((values, at) => {
      const row = shown[at] ?? body.appendChild(h('tr'));
      row.append(...values.slice(row.cells.length, width).map(value => h('td', {}, cell(value))));
    });
  };
  fill();
  return h('section', { class: 'answer' },
    h('h3', {}, name || 'Answer', ' ', h('span', { class: 'dim' }, `${number(rows.length)} ${rows.length === 1 ? 'row' : 'rows'}`)),
    view,
    moreButton('rows', { shown: height, step: ROWS_AT_ONCE, all: rows.length }, (_, to) => {
      height = to;
      fill();
    }),
    ' ',
    moreButton('columns', { shown: width, step: COLUMNS_AT_ONCE, all: columns.length }, (_, to) => {
      width = to;
      fill();
    }));
}

function shownTables(tables) {
  const firstRows = Math.ceil(ROWS_AT_ONCE / Math.min(tables.length, TABLES_AT_ONCE));
  const some = (from, to) => tables.slice(from, to).map(one => shownTable(one, firstRows));
  const more = moreButton('tables', { shown: TABLES_AT_ONCE, step: TABLES_AT_ONCE, all: tables.length },
    (from, to) => more.before(...some(from, to)));
  return [...some(0, TABLES_AT_ONCE), more];
}

/** Shows what {@link query} has answered. */
export function showResults(parent, { results, cut, incomplete }, signal) {
  if (incomplete) {
    parent.append(h('p', { class: 'message warn-text' },
      `Points may be missing from the answer: no whole copy answers of shards ${incomplete.replaceAll(',', ', ')}.`));
  }
  if (cut) {
    parent.append(h('p', { class: 'message warn-text' },
      'The answer is longer: the console reads its first rows and ends the request there; statements after it may not have run. Narrow the time range, name fewer fields, or group by time.'));
  }
  results.forEach(({ series, error, messages = [] }, at) => {
    const part = h('div', {}, results.length > 1 ? h('h2', {}, `Statement ${at + 1}`) : null);
    parent.append(part);
    messages.forEach(message => part.append(h('p', { class: 'message' }, message.text)));
    if (error) {
      part.append(h('p', { class: 'message bad-text', role: 'alert' }, error));
    }
    if (series.length === 0) {
      if (!error) {
        part.append(h('p', { class: 'message dim' }, 'Done. The answer has no rows.'));
      }
      return;
    }
    const chart = h('div', { class: 'chart' });
    part.append(chart);
    const left = draw(chart, series, signal);
    if (left === null) {
      chart.remove();
    } else if (left !== '') {
      chart.after(h('p', { class: 'dim' }, left));
    }
    part.append(...shownTables(tablesOf(series)));
  });
}
