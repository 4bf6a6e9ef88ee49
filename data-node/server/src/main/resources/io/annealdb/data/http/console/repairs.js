// Repairs by clicks: what they would send, their start, and what may be done with a job.

import { bytes, failure, h, number, table } from './dom.js';
import { changeRepair, now, previewRepair, startRepair } from './node.js';

const PREVIEWS_MAX = 50;
const SEEN_AFTER_MS = 700;
const WORDS = { pause: ['Pause', 'waits'], resume: ['Resume', 'goes on'], cancel: ['Cancel', 'is over; what it has sent stays'] };
const VERBS = { queued: ['pause', 'cancel'], running: ['pause', 'cancel'], paused: ['resume', 'cancel'] };

/** Whether a job of that state has not ended. */
export function isUnderWay(state) {
  return state in VERBS;
}

/** A time as people read it: 2026-11-24 08:00:07 UTC. */
function when(time) {
  return new Date(time).toISOString().replace('T', ' ').replace(/\..*/, ' UTC');
}

/**
 * A row of buttons, and what came of the last one. Where others take their place, the focus goes to what came of it.
 *
 * @returns {{element: HTMLElement, offer: function(Array<[string, function(): Promise<?string>, ?string]>)}}
 *   offer: what is on a button, what it does, and to what; nothing is done twice at once
 */
export function actions(label) {
  const row = h('div', { class: 'row', role: 'group', 'aria-label': label });
  const said = h('p', { class: 'message', role: 'status', tabindex: -1 });
  const busy = new Set();
  let offered = '[]';
  let since = 0;
  const run = async (name, work) => {
    if (busy.has(name) || performance.now() < since + SEEN_AFTER_MS) {
      return; // a second click is the same one, and was not meant for the button that has come under it
    }
    busy.add(name);
    said.replaceChildren(`${name} …`);
    try {
      said.replaceChildren(await work() ?? '');
    } catch (error) {
      said.replaceChildren(failure(error));
    } finally {
      busy.delete(name);
    }
  };
  return {
    element: h('div', {}, row, said),
    offer(buttons) {
      const names = JSON.stringify(buttons.map(([name, , of]) => [name, of]));
      if (names === offered) {
        return;
      }
      offered = names;
      since = row.firstChild ? performance.now() : 0;
      const focused = row.contains(document.activeElement);
      row.replaceChildren(...buttons.map(([name, work]) => h('button', { type: 'button', onclick: () => run(name, work) }, name)));
      if (focused) {
        said.focus({ preventScroll: true }); // from there Tab goes on, and Enter does nothing
      }
    },
  };
}

/** What may be done with a job, as buttons. */
export function jobButtons(job, state, named = false) {
  return (VERBS[state] ?? []).map(verb => [
    named ? `${WORDS[verb][0]} ${job}` : WORDS[verb][0],
    async () => {
      await changeRepair(job, verb);
      return `Repair ${job} ${WORDS[verb][1]}.`;
    },
    job,
  ]);
}

/**
 * Starts a repair. One whose answer was lost is sent again as the same request, so that it starts one job.
 *
 * @param {{shard?: number, database?: string}} scope neither: all shards but those of _internal
 */
export function starter(scope) {
  let request = null;
  return async () => {
    request ??= { ...scope, at: new Date(now()).toISOString(), key: Array.from(crypto.getRandomValues(new Uint32Array(4))).join('-') };
    try {
      const { job } = await startRepair(request);
      request = null;
      return `Repair ${job} has been started.`;
    } catch (error) {
      if (error.refused) {
        request = null; // it has started nothing
      }
      throw error;
    }
  };
}

/** To owners that have lost the shard. */
function copies(plan) {
  return plan.hops.filter(hop => hop.shardCopied).length;
}

/** 8,000 points and 1 whole copy. */
function sent(plans) {
  const whole = plans.reduce((all, plan) => all + copies(plan), 0);
  const points = plans.reduce((all, plan) => all + plan.pointsPlanned, 0);
  return [
    points > 0 || whole === 0 ? `${number(points)} points` : '',
    whole > 0 ? `${number(whole)} whole ${whole === 1 ? 'copy' : 'copies'}` : '',
  ].filter(part => part !== '').join(' and ');
}

/** Where very many points differ, only their number is known. */
function isSized(plan) {
  return plan.pointsPlanned === 0 || plan.payloadBytes > 0;
}

function cost(plans) {
  const sum = name => plans.reduce((all, plan) => all + plan[name], 0);
  if (!plans.every(isSized)) {
    return `At least ${sent(plans)} would be sent.`;
  }
  const seconds = Math.max(1, Math.round(sum('millis') / 1000));
  return `${sent(plans)} would be sent, ${bytes(sum('payloadBytes'))}, and ${bytes(sum('comparisonBytes'))} to compare; about ${number(seconds)} s.`;
}

function notes(plan) {
  return [plan.absent.length > 0 ? `${plan.absent.join(', ')} does not answer, and would take no part` : '', plan.note]
    .filter(note => note !== '').map(note => note[0].toUpperCase() + note.slice(1)).join('. ');
}

/** What each hop over one shard would send. */
export async function previewOf(shard, signal) {
  const plan = await previewRepair(shard, signal);
  const note = notes(plan);
  return [
    h('h3', {}, 'Preview'),
    h('p', {}, plan.equalBy === null
      ? 'All owners that answer hold the same: nothing would be sent.'
      : `${cost([plan])} If it starts now, owners are equal by ${when(plan.equalBy)} at the latest.`),
    note === '' ? null : h('p', { class: 'warn-text' }, `${note}.`),
    plan.equalBy === null ? null : table('Preview', ['from', 'to', 'points missing', 'points sent', 'size'], plan.hops.map(hop => [
      hop.from, hop.to, hop.shardCopied ? 'the whole copy' : number(hop.missing), number(hop.planned), isSized(plan) ? bytes(hop.payloadBytes) : 'not known'])),
  ].filter(part => part !== null);
}

/** What repairs of many shards would send, shown as it is found out. */
export async function previewOfAll(shards, place, signal) {
  const plans = [];
  const asked = shards.slice(0, PREVIEWS_MAX);
  for (const shard of asked) {
    plans.push(await previewRepair(shard, signal));
    const millis = plans.reduce((all, plan) => all + (plan.equalBy === null ? 0 : Date.parse(plan.equalBy) - Date.parse(plan.at)), 0);
    place.replaceChildren(
      h('h3', {}, `Preview of ${plans.length} of ${shards.length} shards`),
      h('p', {}, plans.length < shards.length
        ? `Of these ${plans.length} alone: ${cost(plans)} The command anneal repair start --dry-run previews all.`
        : `${cost(plans)} If it starts now, owners are equal by ${when(now() + millis)} at the latest.`),
      table('Preview', ['shard', 'would be sent', 'size', ''], plans.map(plan => [
        h('a', { href: `#/shard/${plan.shard}` }, String(plan.shard)), sent([plan]), isSized(plan) ? bytes(plan.payloadBytes) : 'not known',
        plan.equalBy === null ? 'equal by now' : notes(plan)])));
  }
}
