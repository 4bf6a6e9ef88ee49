// The answer to statements: a chart where there are numbers over time, and tables.

import { h, number, table } from './dom.js';
import { draw } from './chart.js';

const ROWS_AT_ONCE = 200;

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

function shownTable({ name, columns, rows }) {
  const view = table(name || 'Answer', columns, rows.slice(0, ROWS_AT_ONCE).map(row => row.map(cell)));
  const body = view.querySelector('tbody');
  const more = h('button', { type: 'button', onclick: () => {
    const from = body.rows.length;
    body.append(...rows.slice(from, from + ROWS_AT_ONCE)
      .map(row => h('tr', {}, row.map(value => h('td', {}, cell(value))))));
    more.hidden = body.rows.length === rows.length;
  } }, 'More rows');
  more.hidden = rows.length <= ROWS_AT_ONCE;
  return h('section', { class: 'answer' },
    h('h3', {}, name || 'Answer', ' ', h('span', { class: 'dim' }, `${number(rows.length)} ${rows.length === 1 ? 'row' : 'rows'}`)), view, more);
}

/** Shows what {@link query} has answered. */
export function showResults(parent, { results, cut, incomplete }, signal) {
  if (incomplete) {
    parent.append(h('p', { class: 'message warn-text' },
      `Points may be missing from the answer: no whole copy answers of shards ${incomplete.replaceAll(',', ', ')}.`));
  }
  if (cut) {
    parent.append(h('p', { class: 'message warn-text' },
      'The answer is longer: the console reads its first rows and ends the request there; statements after it may not have run. Narrow the time range, or group by time.'));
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
    part.append(...tablesOf(series).map(shownTable));
  });
}
