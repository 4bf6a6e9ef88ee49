// The owners of one shard in their ring, and the repair that goes round.

import { bytes, failure, h, number, svg, table, whileSeen } from './dom.js';
import { cluster, ring } from './node.js';
import { badge, HEALTHS } from './cluster.js';
import { actions, isUnderWay, jobButtons, previewOf, starter } from './repairs.js';

export const TITLE = 'Shard';

const COPIES_EVERY_MS = 3000;
const HOPS_EVERY_MS = 700;
const RADIUS = 90;
const OWNER_RADIUS = 18;
const COPIES = { serving: 'good', leaving: 'warn', filling: 'warn', orphan: 'warn', unreachable: 'warn', missing: 'bad', damaged: 'bad' };
const HOPS = { comparing: 'runs', streaming: 'runs', verified: 'good', abandoned: 'bad' };

function place(at, count) {
  const angle = at / count * 2 * Math.PI - Math.PI / 2;
  return [Math.cos(angle) * RADIUS, Math.sin(angle) * RADIUS];
}

/** From the rim of one owner to that of the next, with a head. */
function arrow([x1, y1], [x2, y2], state) {
  const length = Math.hypot(x2 - x1, y2 - y1);
  const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
  const [fromX, fromY] = [x1 + dx * (OWNER_RADIUS + 4), y1 + dy * (OWNER_RADIUS + 4)];
  const [toX, toY] = [x2 - dx * (OWNER_RADIUS + 6), y2 - dy * (OWNER_RADIUS + 6)];
  const head = side => `${toX - dx * 9 + side * dy * 5},${toY - dy * 9 - side * dx * 5}`;
  return svg('g', { class: `hop ${HOPS[state] ?? ''}` },
    svg('path', { class: 'way', d: `M${fromX},${fromY}L${toX},${toY}` }),
    svg('path', { d: `M${head(1)}L${toX},${toY}L${head(-1)}` }));
}

/** Owners with the same content have the same letter. */
function drawn(shard, repair) {
  const owners = shard.owners.filter(owner => owner.state !== 'orphan');
  const roots = [...new Set(owners.map(owner => owner.root).filter(root => root))];
  const places = new Map(owners.map((owner, at) => [owner.node, place(at, owners.length)]));
  const waits = hop => hop.state === 'planned' || hop.state === 'skipped';
  const hops = repair.hops
    .filter(hop => places.has(hop.from) && places.has(hop.to))
    .sort((a, b) => waits(b) - waits(a)); // what has run is drawn over what has not
  return svg('svg', { class: 'ring', viewBox: '-170 -130 340 270', role: 'img',
    'aria-label': `${owners.length} owners: ${owners.map(owner => `${owner.node} ${owner.state}`).join(', ')}` },
    hops.length === 0 ? svg('circle', { r: RADIUS, class: 'track' }) : null,
    hops.map(hop => arrow(places.get(hop.from), places.get(hop.to), hop.state)),
    owners.map(owner => {
      const [x, y] = places.get(owner.node);
      const content = roots.indexOf(owner.root);
      return svg('g', { class: `owner ${COPIES[owner.state] ?? ''}` },
        svg('circle', { cx: x, cy: y, r: OWNER_RADIUS }),
        svg('text', { x, y: y + 5 }, content < 0 ? '?' : String.fromCharCode(65 + content)),
        svg('text', { x, y: y + (y < 0 ? -OWNER_RADIUS - 8 : OWNER_RADIUS + 16), class: 'name' }, owner.node));
    }));
}

function hops(repair) {
  if (repair.job === null) {
    return [h('p', { class: 'dim' }, 'No repair of this shard is remembered.')];
  }
  return [
    h('p', {}, `Repair ${repair.job}: ${repair.state}`, repair.finished ? ` at ${repair.finished}` : '',
      repair.certified ? ', all owners were equal then. ' : '. ', repair.note),
    repair.hops.length === 0 ? null : table('Hops', ['from', 'to', 'state', 'missing', 'sent', 'of', 'size', ''], repair.hops.map(hop => [
      hop.from, hop.to, badge(hop.state, { runs: 'warn' }[HOPS[hop.state]] ?? HOPS[hop.state]), hop.shardCopied ? 'whole files' : `${number(hop.missing)} points`,
      ...(hop.shardCopied ? ['files', ''] : [number(hop.sent), number(hop.planned)]), bytes(hop.payloadBytes), hop.note])),
  ].filter(part => part !== null);
}

export async function show(main, { argument, signal }) {
  const about = h('p');
  const picture = h('div');
  const copies = h('div');
  const repairs = h('div');
  const troubles = h('div');
  const preview = h('div');
  const buttons = actions('Repair');
  main.append(h('p', {}, h('a', { href: '#/cluster' }, '← Cluster')), h('h1', {}, `Shard ${argument}`),
    troubles, about, picture, copies, h('h2', {}, 'Repair'), buttons.element, preview, repairs);
  let shard = null;
  let repair = { job: null, hops: [] };
  const paint = () => picture.replaceChildren(...(shard === null ? [] : [drawn(shard, repair)]));
  const start = starter({ shard: Number(argument) });
  const look = async () => {
    const plan = await previewOf(Number(argument), signal);
    preview.replaceChildren(...isUnderWay(repair.state) ? [] : plan); // it is outdated where a job has begun
  };
  const begin = async () => {
    const said = await start();
    preview.replaceChildren();
    return said;
  };
  const guarded = work => async () => {
    try {
      await work();
      troubles.replaceChildren();
    } catch (error) {
      if (!signal.aborted) {
        troubles.replaceChildren(failure(error));
      }
    }
  };
  const lookAtCopies = guarded(async () => {
    const report = await cluster(signal);
    shard = report.shards.find(one => String(one.id) === argument) ?? null;
    paint();
    if (shard === null) {
      about.textContent = 'There is no such shard; it may have been dropped for its age.';
      buttons.offer([]);
      copies.replaceChildren();
      return;
    }
    about.textContent = `${shard.database}.${shard.retentionPolicy}, ${shard.start} to ${shard.end}: ${HEALTHS[shard.health][1]}. Owners with the same letter hold the same.`;
    copies.replaceChildren(table('Copies', ['node', 'state', 'points', 'size', 'digest'], shard.owners.map(owner => [
      owner.node, badge(owner.state, COPIES[owner.state]), number(owner.points), bytes(owner.bytes),
      h('code', {}, owner.root.slice(0, 12))])));
  });
  await Promise.all([
    whileSeen(signal, COPIES_EVERY_MS, lookAtCopies),
    whileSeen(signal, HOPS_EVERY_MS, guarded(async () => {
      repair = await ring(argument, signal);
      paint();
      repairs.replaceChildren(...hops(repair));
      if (shard !== null) {
        buttons.offer(isUnderWay(repair.state)
          ? jobButtons(repair.job, repair.state)
          : [['Preview repair', look], ['Start repair', begin]]);
      }
    })),
  ]);
}
