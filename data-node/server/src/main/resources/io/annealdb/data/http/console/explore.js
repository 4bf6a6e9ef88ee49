// Choose, ask, and see the answer.

import { failure, h, number } from './dom.js';
import { query, rows } from './node.js';
import { Builder, quoted } from './builder.js';
import { showResults } from './result.js';

export const TITLE = 'Explore';

export async function show(main, { parameters, signal }) {
  const editor = h('textarea', { id: 'statement', rows: 3, spellcheck: 'false', autocapitalize: 'none',
    placeholder: 'SELECT … FROM …', 'aria-describedby': 'keys' });
  editor.value = parameters.get('q') ?? '';
  const runButton = h('button', { type: 'submit', class: 'primary' }, 'Run');
  const said = h('p', { class: 'dim', role: 'status' });
  const answer = h('div', { class: 'answers' });
  const databases = h('select', { id: 'database' });
  let running = null;

  const run = async () => {
    if (editor.value.trim() === '') {
      return;
    }
    running?.abort();
    const mine = running = new AbortController();
    signal.addEventListener('abort', () => mine.abort());
    history.replaceState(null, '', `#/explore?${new URLSearchParams({ db: databases.value, q: editor.value })}`);
    runButton.textContent = 'Stop';
    said.textContent = 'Running …';
    const began = performance.now();
    try {
      const got = await query(editor.value, { db: databases.value, signal: mine.signal });
      if (!mine.signal.aborted) {
        answer.replaceChildren();
        showResults(answer, got, mine.signal);
        const count = got.results.flatMap(result => result.series).reduce((sum, one) => sum + one.values.length, 0);
        said.textContent = `${number(count)} ${count === 1 ? 'row' : 'rows'} in ${number(performance.now() - began)} ms`;
      }
    } catch (error) {
      if (running === mine) {
        said.textContent = mine.signal.aborted ? 'Stopped.' : '';
        answer.replaceChildren(...(mine.signal.aborted ? [] : [failure(error)]));
      }
    } finally {
      if (running === mine) {
        runButton.textContent = 'Run';
      }
    }
  };

  const builder = new Builder(statement => {
    editor.value = statement;
    run();
  }, signal);
  const useDatabase = async () => {
    try {
      await builder.useDatabase(databases.value);
    } catch (error) {
      if (!signal.aborted) {
        answer.replaceChildren(failure(error));
      }
    }
  };
  databases.addEventListener('change', useDatabase);
  editor.addEventListener('keydown', event => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      run();
    }
  });

  main.append(
    h('h1', { class: 'unseen' }, 'Explore'),
    h('aside', { 'aria-label': 'Choose data' }, h('label', {}, 'Database', databases), builder.element),
    h('div', { class: 'work' },
      h('form', { class: 'editor', onsubmit: event => {
        event.preventDefault();
        if (runButton.textContent === 'Stop') {
          running.abort();
        } else {
          run();
        }
      } },
        h('label', { for: 'statement' }, 'InfluxQL'), editor,
        h('div', { class: 'row' }, runButton, h('span', { id: 'keys', class: 'dim' }, 'Ctrl+Enter'), said)),
      answer));

  const [found] = await rows('SHOW DATABASES', { signal });
  const names = found?.values?.map(row => row[0]) ?? [];
  const wanted = parameters.get('db') ?? names.find(name => name !== '_internal') ?? names[0];
  databases.replaceChildren(...names.map(name => h('option', { value: name, selected: name === wanted }, name)));
  if (names.length === 0) {
    answer.append(h('p', { class: 'message' }, 'There is no database yet. ',
      h('code', {}, `CREATE DATABASE ${quoted('plant')}`), ' makes one.'));
    return;
  }
  await useDatabase();
  if (/^\s*(SELECT|SHOW|EXPLAIN)\b/i.test(editor.value) && !/\bINTO\b|;/i.test(editor.value)) {
    await run(); // a link never changes anything by itself
  }
}
