// The node that serves this page: requests, and who sends them.

const KEY = 'anneal.authorization';

/** Of an answer: a row may have thousands of values, and a chunk is held whole. */
const ROWS_MAX = 10_000;
const VALUES_MAX = 1_000_000;
const CHUNK_ROWS = 100;

let asking = null;
let clockAhead = 0;

/** An answer that is not the one that was asked for; the message is the node's. */
export class NodeError extends Error {
  /** @param {boolean} refused whether it is certain that nothing was done */
  constructor(message, refused = false) {
    super(message);
    this.refused = refused;
  }
}

function authorization() {
  return sessionStorage.getItem(KEY);
}

function encoded(user, password) {
  const text = new TextEncoder().encode(`${user}:${password}`);
  return 'Basic ' + btoa(Array.from(text, byte => String.fromCharCode(byte)).join(''));
}

/**
 * Asks who it is; several requests that are refused at once wait for one answer.
 *
 * @param {boolean} needed whether there is nothing to see without a user
 * @returns {Promise<boolean>} whether somebody has said so
 */
function askLogin(why, needed) {
  asking ??= new Promise(resolve => {
    const dialog = document.getElementById('login');
    const password = document.getElementById('login-password');
    document.getElementById('login-error').textContent = why;
    dialog.returnValue = '';
    dialog.onclose = () => {
      if (dialog.returnValue !== 'sent' && needed) {
        dialog.showModal(); // by Escape
        return;
      }
      asking = null;
      if (dialog.returnValue !== 'sent') {
        resolve(false);
        return;
      }
      sessionStorage.setItem(KEY, encoded(document.getElementById('login-user').value, password.value));
      password.value = '';
      showSignOut();
      resolve(true);
    };
    dialog.showModal();
  });
  return asking;
}

export function signOut() {
  sessionStorage.removeItem(KEY);
  location.reload();
}

export function showSignOut() {
  document.getElementById('sign-out').hidden = authorization() === null;
}

/** @returns {Promise<Response>} which is good */
async function request(path, options, needsLogin = true) {
  for (;;) {
    const sent = authorization();
    let response;
    try {
      response = await fetch(path, {
        ...options,
        credentials: 'omit', // or the browser asks for a password itself
        headers: { ...options.headers, ...sent === null ? {} : { Authorization: sent } },
      });
    } catch (error) {
      throw error.name === 'AbortError'
        ? error
        : new NodeError(`This node does not answer: ${error.message}`);
    }
    if (response.ok) {
      return response;
    }
    const message = await errorOf(response);
    if (response.status !== 401) {
      throw new NodeError(message, response.status < 500);
    }
    if (sent === authorization() && !await askLogin(sent === null ? '' : message, needsLogin)) {
      throw new NodeError(message, true);
    }
  }
}

async function errorOf(response) {
  const text = await response.text();
  try {
    return JSON.parse(text).error ?? text;
  } catch {
    return text || `${response.status} ${response.statusText}`;
  }
}

/** Whole numbers beyond 2^53 stay exact, where the browser tells how the node wrote them. */
function exact(key, value, context) {
  const large = typeof value === 'number' && Number.isInteger(value) && !Number.isSafeInteger(value);
  return large && /^-?\d+$/.test(context?.source) ? BigInt(context.source) : value;
}

/** A reviver makes parsing several times slower. */
function parse(line) {
  return /[[,]-?\d{16,}[,\]]/.test(line) ? JSON.parse(line, exact) : JSON.parse(line);
}

export async function cluster(signal) {
  const report = await (await request('/api/cluster', { signal })).json();
  clockAhead = Date.parse(report.at) - Date.now();
  return report;
}

/** The time by the node's clock, in ms; the browser's may be wrong. */
export function now() {
  return Date.now() + clockAhead;
}

/** The newest repair of a shard, hop by hop. */
export async function ring(shard, signal) {
  return (await request(`/api/cluster/ring?${new URLSearchParams({ shard })}`, { signal })).json();
}

/** JSON alone: a page of another site cannot send it unasked. */
async function post(path, asked, signal) {
  const headers = { 'Content-Type': 'application/json' };
  return (await request(path, { method: 'POST', headers, body: JSON.stringify(asked), signal }, false)).json();
}

/** What a repair of a shard would send. */
export function previewRepair(shard, signal) {
  return post('/api/cluster/repairs/preview', { shard }, signal);
}

/** @param {{shard?: number, database?: string, at: string, key: string}} wanted */
export function startRepair(wanted) {
  return post('/api/cluster/repairs', wanted);
}

/** @param {string} verb pause, resume or cancel */
export function changeRepair(job, verb) {
  return post(`/api/cluster/repairs/${job}/${verb}`, {});
}

/**
 * Executes statements, and reads the answer until it has more rows or values than a page can hold.
 *
 * @returns {Promise<{results: Array<{series: Array, error?: string, messages?: Array}>,
 *   cut: boolean, incomplete: string}>}
 */
export async function query(text, { db = '', signal } = {}) {
  const ending = new AbortController();
  signal?.addEventListener('abort', () => ending.abort());
  const response = await request('/query', {
    method: 'POST',
    body: new URLSearchParams({ db, q: text, chunked: 'true', chunk_size: String(CHUNK_ROWS) }),
    signal: ending.signal,
  });
  const answer = { results: [], cut: false, incomplete: response.headers.get('X-Anneal-Incomplete') ?? '' };
  let rows = 0;
  let values = 0;
  for await (const line of lines(response.body)) {
    const chunk = parse(line);
    if (chunk.error) {
      throw new NodeError(chunk.error);
    }
    for (const result of chunk.results ?? []) {
      for (const part of result.series ?? []) {
        part.values ??= [];
        rows += part.values.length;
        values += (1 + part.values.length) * part.columns.length;
      }
      add(answer.results, result);
    }
    if (rows > ROWS_MAX || values > VALUES_MAX) {
      answer.cut = true;
      ending.abort(); // the node stops reading
      break;
    }
  }
  return answer;
}

/** A series that goes on in the next chunk has the same name, tags and columns. */
function add(results, { statement_id: id, series = [], error, messages }) {
  const result = results[id] ??= { series: [] };
  if (error) {
    result.error = error;
  }
  if (messages) {
    result.messages = messages;
  }
  for (const part of series) {
    const last = result.series.at(-1);
    if (last?.partial && JSON.stringify([last.name, last.tags]) === JSON.stringify([part.name, part.tags])) {
      last.values.push(...part.values);
      last.partial = part.partial;
    } else {
      result.series.push(part);
    }
  }
}

async function* lines(body) {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (;;) {
    const { done, value } = await reader.read();
    const parts = (value ?? '').split('\n');
    parts[0] = rest + parts[0];
    rest = done ? '' : parts.pop();
    yield* parts.filter(part => part.trim() !== '');
    if (done) {
      return;
    }
  }
}

/** The rows of one table that a statement answers; its error is thrown. */
export async function rows(text, options) {
  const { results } = await query(text, options);
  if (results[0]?.error) {
    throw new NodeError(results[0].error);
  }
  return results[0]?.series ?? [];
}
