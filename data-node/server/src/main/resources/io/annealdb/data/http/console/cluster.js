// How the cluster is, and what to do about it.

import { bytes, failure, h, number, table, whileSeen } from './dom.js';
import { cluster } from './node.js';
import { actions, jobButtons, previewOfAll, starter } from './repairs.js';

export const TITLE = 'Cluster';

const EVERY_MS = 5000;
const CELLS_MAX = 3000;

/** From worst to best, with a sign for those who do not see the colour. */
export const HEALTHS = {
  missing: ['✕', 'a copy is missing or damaged'],
  diverged: ['≠', 'owners differ'],
  unknown: ['?', 'an owner does not answer'],
  changing: ['', 'being written to'],
  uncertified: ['', 'equal'],
  changed_since: ['', 'equal, written to since it was certified'],
  certified: ['', 'certified equal'],
};
const STATES = { alive: 'good', draining: 'warn', suspect: 'warn', dead: 'bad' };

/** @returns {HTMLElement} a word with its colour */
export function badge(word, kind) {
  return h('span', { class: `badge ${kind ?? ''}` }, word);
}

function problems(report) {
  if (report.problems.length === 0) {
    return h('p', { class: 'message good-text' }, 'Nothing is wrong.');
  }
  return h('ul', { class: 'problems' }, report.problems.map(({ severity, text, command }) =>
    h('li', { class: severity }, h('span', {}, text), command ? h('code', { tabindex: 0 }, command) : null)));
}

function nodes(report) {
  const lost = node => report.shards.filter(shard =>
    shard.owners.some(owner => owner.node === node.name && (owner.state === 'missing' || owner.state === 'damaged'))).length;
  return h('div', { class: 'cards' }, report.status.nodes.map(node => {
    const facts = [
      ['HTTP', node.http],
      node.zone ? ['Zone', node.zone] : null,
      node.gossip ? ['Writes of clients', `${number(node.gossip.pointsPerSecond)} points/s`] : null,
      node.gossip ? ['On disk', bytes(node.gossip.shardBytes)] : null,
      ['Hints for others', bytes(node.hintBytes)],
      ['Debts', number(node.debts)],
      node.behind ? ['Catches up with', node.behind.join(', ')] : null,
      lost(node) > 0 ? ['Copies lost', number(lost(node))] : null,
      node.clockAheadSeconds ? ['Clock ahead', `${node.clockAheadSeconds} s`] : null,
    ];
    return h('article', { class: 'card' },
      h('h3', {}, node.name, ' ', badge(node.state, STATES[node.state]), ' ', node.behind ? [badge('behind', 'warn'), ' '] : null, node.trouble || lost(node) > 0 ? badge('in trouble', 'bad') : null),
      h('dl', {}, facts.filter(fact => fact).map(([name, value]) => [h('dt', {}, name), h('dd', {}, value)])));
  }));
}

function metaNodes({ meta, metaNodes: all }) {
  return h('div', { class: 'cards' }, all.map(node => h('article', { class: 'card' },
    h('h3', {}, node.name, ' ', badge(node.state, STATES[node.state]), ' ',
      node.name === meta.leader ? [badge('leader'), ' '] : null, node.trouble ? badge('in trouble', 'bad') : null),
    h('dl', {}, h('dt', {}, 'gRPC'), h('dd', {}, node.rpc)))));
}

function legend(shards) {
  const shardCount = count => `${number(count)} ${count === 1 ? 'shard' : 'shards'}`;
  const counts = Map.groupBy
    ? Map.groupBy(shards, shard => shard.health)
    : shards.reduce((map, shard) => map.set(shard.health, [...map.get(shard.health) ?? [], shard]), new Map());
  return h('ul', { class: 'legend' }, Object.entries(HEALTHS)
    .filter(([health]) => counts.has(health))
    .map(([health, [sign, text]]) => h('li', {},
      h('span', { class: `cell ${health}`, 'aria-hidden': 'true' }, sign), `${shardCount(counts.get(health).length)}: ${text}`)));
}

/** A lane for each retention policy; shards of one time lie below each other. */
function timeline(all) {
  const newestFirst = (a, b) => Date.parse(b.end) - Date.parse(a.end);
  const isBroken = shard => shard.health === 'missing' || shard.health === 'diverged';
  const shards = all.slice().sort((a, b) => isBroken(b) - isBroken(a) || newestFirst(a, b)).slice(0, CELLS_MAX).sort(newestFirst);
  const from = Math.min(...shards.map(shard => Date.parse(shard.start)));
  const to = Math.max(...shards.map(shard => Date.parse(shard.end)));
  const percent = time => (Date.parse(time) - from) / (to - from) * 100;
  const lanes = new Map();
  for (const shard of shards.reverse()) {
    const name = `${shard.database}.${shard.retentionPolicy}`;
    lanes.set(name, [...lanes.get(name) ?? [], shard]);
  }
  const day = time => new Date(time).toISOString().slice(0, 10);
  return h('div', { class: 'timeline' },
    h('div', { class: 'axis dim' }, h('span', {}, day(from)), h('span', {}, day((from + to) / 2)), h('span', {}, day(to))),
    [...lanes].sort().map(([name, own]) => {
      const places = new Map();
      const cells = own.map(shard => {
        const row = places.get(shard.group) ?? 0;
        places.set(shard.group, row + 1);
        const [sign, text] = HEALTHS[shard.health];
        const label = `Shard ${shard.id}, ${day(shard.start)} to ${day(shard.end)}: ${text}`;
        return h('a', { class: `cell ${shard.health}`, href: `#/shard/${shard.id}`, title: label, 'aria-label': label,
          style: { left: `${percent(shard.start)}%`, width: `${percent(shard.end) - percent(shard.start)}%`, top: `${row * 22}px` } }, sign);
      });
      return h('div', { class: 'lane' }, h('h3', {}, name),
        h('div', { class: 'cells', style: { height: `${Math.max(...places.values()) * 22}px` } }, cells));
    }),
    all.length > shards.length ? h('p', { class: 'dim' }, `${shards.length} of ${all.length} shards: those that need a repair, and the newest.`) : null);
}

function waiting({ hints, debts }) {
  const queues = hints.filter(queue => queue.bytes > 0 || queue.asidePoints > 0);
  return [
    queues.length === 0 ? h('p', { class: 'dim' }, 'No hints wait.') : table('Hints',
      ['on', 'for', 'points', 'size', 'since', 'state'],
      queues.map(queue => [queue.on, queue.for, number(queue.points), bytes(queue.bytes), queue.oldest ?? '', badge(queue.state + (queue.stale ? ', as last received' : ''), queue.state === 'blocked' ? 'warn' : '')])),
    debts.length === 0 ? h('p', { class: 'dim' }, 'No debts: no owner has missed a write for good.') : table('Debts',
      ['shard', 'owner that misses it', 'noted on', 'from', 'to', 'why'],
      debts.slice(0, 200).map(debt => [h('a', { href: `#/shard/${debt.shard}` }, String(debt.shard)), debt.for, debt.on, debt.start, debt.end, debt.why])),
  ];
}

/** Of what the cluster writes about itself, or of all else: a job has the one or the other. */
function differing(report, internal) {
  const debts = new Set(report.debts.map(debt => debt.shard));
  return report.shards
    .filter(shard => (shard.database === '_internal') === internal)
    .filter(shard => shard.health === 'diverged' || shard.health === 'missing' || debts.has(shard.id))
    .map(shard => shard.id);
}

/** Jobs under way, and what may be done about shards that differ. */
function repairs(signal) {
  const jobs = h('p');
  const buttons = actions('Repairs');
  const preview = h('div');
  const starts = { false: starter({}), true: starter({ database: '_internal' }) };
  let report;
  const begin = internal => async () => {
    const said = await starts[internal]();
    preview.replaceChildren();
    return said;
  };
  const element = h('section', { hidden: true }, h('h2', {}, 'Repairs'), jobs, buttons.element, preview);
  return {
    element,
    update(newest) {
      report = newest;
      const running = report.status.repairs;
      jobs.textContent = running.map(job => `${job.id} is ${job.state}${job.equalBy ? `, its shards are equal by ${job.equalBy} at the latest` : ''}. `).join('');
      const offered = [false, true].filter(internal => differing(report, internal).length > 0).flatMap(internal => {
        const what = internal ? 'shards of _internal that differ' : 'all shards that differ';
        return [
          [`Preview repair of ${what}`, () => previewOfAll(differing(report, internal), preview, signal)],
          [`Repair ${what}`, begin(internal)],
        ];
      });
      element.hidden = running.length === 0 && offered.length === 0;
      buttons.offer([...running.flatMap(job => jobButtons(job.id, job.state, true)), ...offered]);
    },
  };
}

export async function show(main, { signal }) {
  const found = h('div');
  const repair = repairs(signal);
  const view = h('div');
  main.append(h('h1', {}, 'Cluster'), found, repair.element, view);
  await whileSeen(signal, EVERY_MS, async () => {
    try {
      const report = await cluster(signal);
      const focused = document.activeElement?.getAttribute('href');
      found.replaceChildren(problems(report));
      repair.update(report);
      view.replaceChildren(
        h('h2', {}, 'Data nodes'), nodes(report),
        h('h2', {}, 'Meta nodes'), metaNodes(report.status),
        h('p', { class: 'dim' }, `${report.status.meta.leader ? '' : 'No leader is known. '}Reported by ${report.node}.`),
        h('h2', {}, 'Shards'),
        ...(report.shards.length === 0 ? [h('p', { class: 'dim' }, 'There are none: nothing has been written.')] : [legend(report.shards), timeline(report.shards)]),
        h('h2', {}, 'Hints and debts'), ...waiting(report));
      if (focused && view.querySelector(`a[href="${CSS.escape(focused)}"]`)) {
        view.querySelector(`a[href="${CSS.escape(focused)}"]`).focus({ preventScroll: true });
      }
    } catch (error) {
      if (!signal.aborted) {
        found.replaceChildren(failure(error));
        view.replaceChildren();
      }
    }
  });
}
