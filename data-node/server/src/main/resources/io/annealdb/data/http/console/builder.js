// Makes a statement of what is chosen: measurement, fields, tags, time.

import { h } from './dom.js';
import { rows } from './node.js';

const MEASUREMENTS_MAX = 2000;
const VALUES_MAX = 200;
const CHIPS_MAX = 100;
const LATEST_ROWS = 1000;
const NUMERIC = new Set(['float', 'integer', 'unsigned']);

/** With the buckets that make some hundred points of it. */
const RANGES = [
  ['15m', 'Last 15 minutes', '5s'],
  ['1h', 'Last hour', '20s'],
  ['6h', 'Last 6 hours', '2m'],
  ['24h', 'Last day', '5m'],
  ['7d', 'Last week', '1h'],
  ['30d', 'Last 30 days', '4h'],
  ['365d', 'Last year', '1d'],
  ['', `Latest ${LATEST_ROWS} points`, ''],
];
const FUNCTIONS = ['mean', 'max', 'min', 'sum', 'count', 'last'];

/** A name as InfluxQL writes it. */
export function quoted(name) {
  return `"${name.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n')}"`;
}

function literal(text) {
  return `'${text.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n')}'`;
}

function option(value, text = value, selected = false) {
  return h('option', { value, selected }, text);
}

function chips(title, names, chosen, changed, hint = () => '') {
  const left = names.length - CHIPS_MAX;
  return h('fieldset', {}, h('legend', {}, title),
    names.slice(0, CHIPS_MAX).map(name => h('label', { class: 'chip' },
      h('input', { type: 'checkbox', checked: chosen.has(name), onchange: event => {
        chosen[event.target.checked ? 'add' : 'delete'](name);
        changed();
      } }),
      h('span', {}, name, ' ', h('small', {}, hint(name))))),
    left > 0 ? h('p', { class: 'dim' }, `and ${left} more, which the statement can name`) : null);
}

export class Builder {
  #policies = [];
  #policy = '';
  #measurement = '';
  #types = new Map();
  #fields = new Set();
  #groups = new Set();
  #filters = new Map();
  #range = '1h';
  #function = 'mean';
  #changed;
  #signal;
  #database = '';
  #choices = h('div', { class: 'choices' });
  #measurements = h('select', { onchange: event => this.#choose(event.target.value) });
  #policySelect = h('select', { onchange: event => {
    this.#policy = event.target.value;
    this.#choose(this.#measurement);
  } });
  #search = h('input', { type: 'search', placeholder: 'part of a name', autocomplete: 'off', onchange: () => this.#listMeasurements() });

  /** @param {function(string): void} changed takes each statement that was chosen */
  constructor(changed, signal) {
    this.#changed = changed;
    this.#signal = signal;
    this.element = h('div', { class: 'builder' },
      h('label', { hidden: true }, 'Find measurements', this.#search),
      h('label', {}, 'Measurement', this.#measurements),
      h('label', { hidden: true }, 'Retention policy', this.#policySelect),
      this.#choices);
  }

  #ask(text) {
    return rows(text, { db: this.#database, signal: this.#signal });
  }

  async useDatabase(database) {
    this.#database = database;
    this.#choices.replaceChildren();
    this.#search.value = '';
    const [, [policies]] = await Promise.all([
      this.#listMeasurements(),
      this.#ask(`SHOW RETENTION POLICIES ON ${quoted(database)}`),
    ]);
    const isDefault = policies.columns.indexOf('default');
    this.#policies = policies.values.map(row => ({ name: row[0], isDefault: row[isDefault] }));
    this.#policy = this.#policies.find(policy => policy.isDefault)?.name ?? '';
    this.#policySelect.replaceChildren(
      ...this.#policies.map(({ name }) => option(name, name, name === this.#policy)));
    this.#policySelect.parentElement.hidden = this.#policies.length < 2;
  }

  /** Of very many the first; a search finds the others. */
  async #listMeasurements() {
    const part = this.#search.value;
    const only = part === '' ? '' : `WITH MEASUREMENT =~ /${part.replace(/[\\/^$.*+?()[\]{}|]/g, '\\$&')}/ `;
    const [found] = await this.#ask(`SHOW MEASUREMENTS ${only}LIMIT ${MEASUREMENTS_MAX + 1}`);
    if (this.#search.value !== part) {
      return; // another search has begun meanwhile
    }
    const names = found?.values.map(row => row[0]) ?? [];
    const cut = names.length > MEASUREMENTS_MAX;
    const none = part === '' ? 'There is none yet' : 'None is found';
    this.#search.parentElement.hidden = !cut && part === '';
    this.#measurement = '';
    this.#choices.replaceChildren();
    this.#measurements.replaceChildren(
      option('', names.length === 0 ? none : `Choose one of ${cut ? `the first ${MEASUREMENTS_MAX}` : names.length}`),
      ...names.slice(0, MEASUREMENTS_MAX).map(name => option(name)));
  }

  /** The chosen measurement in the chosen policy. */
  #from() {
    const isDefault = this.#policies.some(policy => policy.isDefault && policy.name === this.#policy);
    return `FROM ${isDefault ? '' : `${quoted(this.#policy)}.`}${quoted(this.#measurement)}`;
  }

  async #choose(measurement) {
    this.#measurement = measurement;
    this.#choices.replaceChildren();
    if (measurement === '') {
      return;
    }
    const from = this.#from();
    const [[fields], [tags]] = await Promise.all([
      this.#ask(`SHOW FIELD KEYS ${from}`),
      this.#ask(`SHOW TAG KEYS ${from}`),
    ]);
    if (this.#from() !== from) {
      return; // another was chosen meanwhile
    }
    this.#types = new Map(fields?.values ?? []);
    const names = [...this.#types.keys()];
    const first = names.find(name => this.#types.get(name) === 'float')
      ?? names.find(name => NUMERIC.has(this.#types.get(name))) ?? names[0];
    this.#fields = new Set(first === undefined ? [] : [first]);
    this.#groups = new Set();
    this.#filters = new Map();
    this.#showChoices(tags?.values.map(row => row[0]) ?? []);
    this.#make();
  }

  #showChoices(tags) {
    const make = () => this.#make();
    this.#choices.replaceChildren(
      chips('Fields', [...this.#types.keys()], this.#fields, make, name => this.#types.get(name)),
      ...(tags.length === 0 ? [] : [
        chips('A line for each', tags, this.#groups, make),
        h('fieldset', { class: 'filters' }, h('legend', {}, 'Only where'),
          tags.slice(0, CHIPS_MAX).map((tag, at) => this.#filter(tag, `values-${at}`))),
      ]),
      h('label', {}, 'Time', h('select', { onchange: event => {
        this.#range = event.target.value;
        make();
      } }, RANGES.map(([value, text]) => option(value, text, value === this.#range)))),
      h('label', {}, 'Of each bucket', h('select', { onchange: event => {
        this.#function = event.target.value;
        make();
      } }, FUNCTIONS.map(name => option(name, name, name === this.#function)), option('', 'all points', this.#function === ''))));
  }

  /** Its values are asked for when somebody wants to choose one. */
  #filter(tag, id) {
    const values = h('datalist', { id });
    let asked = false;
    const input = h('input', { list: id, placeholder: 'any', autocomplete: 'off', onfocus: async () => {
      if (!asked) {
        asked = true;
        const [found] = await this.#ask(
          `SHOW TAG VALUES ${this.#from()} WITH KEY = ${quoted(tag)} LIMIT ${VALUES_MAX}`);
        values.append(...(found?.values ?? []).map(row => option(row[1])));
      }
    }, onchange: event => {
      this.#filters.set(tag, event.target.value);
      this.#make();
    } });
    return h('label', {}, tag, input, values);
  }

  #column(field) {
    const name = quoted(field);
    const numeric = NUMERIC.has(this.#types.get(field));
    return `${numeric || this.#function === 'count' ? this.#function : 'last'}(${name}) AS ${name}`;
  }

  #make() {
    const [, , bucket] = RANGES.find(([value]) => value === this.#range);
    const buckets = bucket !== '' && this.#function !== '';
    const fields = [...this.#fields];
    const columns = fields.length === 0 ? '*' : fields.map(field => buckets ? this.#column(field) : quoted(field)).join(', ');
    const where = [
      this.#range === '' ? '' : `time > now() - ${this.#range}`,
      ...[...this.#filters].map(([tag, value]) => value === '' ? '' : `${quoted(tag)} = ${literal(value)}`),
    ].filter(condition => condition !== '');
    const groups = [
      ...(buckets && fields.length > 0 ? [`time(${bucket})`] : []),
      ...[...this.#groups].map(quoted),
    ];
    this.#changed([
      `SELECT ${columns} ${this.#from()}`,
      where.length === 0 ? '' : `WHERE ${where.join(' AND ')}`,
      groups.length === 0 ? '' : `GROUP BY ${groups.join(', ')}`,
      buckets && fields.length > 0 ? 'fill(none)' : '',
      this.#range === '' ? `ORDER BY time DESC LIMIT ${LATEST_ROWS}` : '',
    ].filter(part => part !== '').join(' '));
  }
}
