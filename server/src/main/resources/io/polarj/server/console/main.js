// Polls the admin API, and starts the actions that the operator confirms.
import {plot} from './charts.js';
import * as panels from './panels.js';
import {byId, show} from './view.js';

const POLL_MILLIS = 2000;
const BACKUP_POLL_MILLIS = 60_000;
const TIMEOUT_MILLIS = 30_000;

let database = {nodes: [], statistics: {}};
let backupTarget = '';
let backupsRead = {millis: 0};
const watchedRuns = new Set();

const replicas = () => database.nodes.filter(node => node.role === 'replica');

const ACTIONS = {
  'switchover': {
    obstacle: () => replicas().length === 0 ? 'A switchover needs a serving replica.' : '',
    effect: () => 'The primary disconnects its clients and becomes a replica. Transactions that '
      + 'do not finish within drain.timeout are rolled back.',
  },
  'add-reader': {
    obstacle: () => '',
    effect: () => 'A read replica starts on the next free port and runs until the cluster stops.',
  },
  'backup': {
    obstacle: () => backupTarget ? '' : 'Set backup.target in polarj.conf to enable backups.',
    effect: () => `A snapshot is copied to ${backupTarget} while the database keeps running.`,
  },
};

async function request(route, body) {
  // A relative URL would inherit credentials from the address bar, which fetch refuses.
  const response = await fetch(`${location.origin}/v1/${route}`, {
    method: body ? 'POST' : 'GET',
    headers: {'Content-Type': 'application/json'},
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  });
  const answer = await response.json();
  if (!response.ok) {
    throw new Error(answer.error);
  }
  return answer;
}

/** Listing a target is expensive, so it is read rarely, and when a backup starts or ends. */
async function refreshBackups(run) {
  const cause = `${run?.startedMillis} ${run?.state}`;
  if (cause === backupsRead.cause && Date.now() - backupsRead.millis < BACKUP_POLL_MILLIS) {
    return;
  }
  backupsRead = {cause, millis: Date.now()};
  try {
    const listing = await request('backups');
    backupTarget = listing.target;
    panels.showBackups(listing);
  } catch (error) {
    show('backups', `Cannot list the backups: ${error.message}`);
  }
}

function showActions(runs) {
  const running = runs.filter(run => run.state === 'RUNNING').map(run => run.action);
  running.forEach(name => watchedRuns.add(name));
  panels.showRuns(runs.filter(run => run.state === 'FAILED' || watchedRuns.has(run.action)));
  for (const [name, action] of Object.entries(ACTIONS)) {
    const obstacle = running.includes(name) ? 'This action is running.' : action.obstacle();
    Object.assign(byId(name), {disabled: obstacle !== '', title: obstacle});
  }
}

async function poll() {
  try {
    const routes = ['database', 'cluster', 'nodes', 'chunks', 'plans?all=true', 'actions'];
    const [current, cluster, servers, chunks, plans, runs] =
      await Promise.all(routes.map(route => request(route)));
    database = current;
    panels.showHealth(database, cluster, servers);
    panels.showNodes(database, plot(database));
    panels.showStatements(database);
    panels.showLockWaits(database);
    panels.showPlacement(servers, chunks);
    panels.showRepairs(plans);
    showActions(runs);
    refreshBackups(runs.find(run => run.action === 'backup'));
    document.body.classList.remove('stale');
  } catch (error) {
    panels.showStatus('Unreachable', 'error', [
      `Cannot read from PolarCtrl (${error.message}). The database may still be serving. Retrying.`,
    ]);
    Object.keys(ACTIONS).forEach(name => { byId(name).disabled = true; });
    document.body.classList.add('stale');
  }
  setTimeout(poll, POLL_MILLIS);
}

function askToConfirm(name) {
  const isSwitchover = name === 'switchover';
  show('dialog-title', `${byId(name).textContent}?`);
  show('dialog-text', ACTIONS[name].effect());
  show('dialog-error');
  show('successor', ...replicas().map(node => new Option(node.name)));
  byId('successor').selectedIndex = 0;
  show('confirm', byId(name).textContent);
  byId('successor-field').hidden = !isSwitchover;
  byId('confirm').onclick = () => start(name, isSwitchover ? {to: byId('successor').value} : {});
  byId('dialog').showModal();
}

async function start(name, body) {
  byId('confirm').disabled = true;
  try {
    await request(`actions/${name}`, body);
    watchedRuns.add(name);
    byId(name).disabled = true;
    byId('dialog').close();
  } catch (error) {
    show('dialog-error', error.message);
  } finally {
    byId('confirm').disabled = false;
  }
}

Object.keys(ACTIONS).forEach(name => { byId(name).onclick = () => askToConfirm(name); });
byId('cancel').onclick = () => byId('dialog').close();
byId('statement-node').onchange = () => panels.showStatements(database);
poll();
