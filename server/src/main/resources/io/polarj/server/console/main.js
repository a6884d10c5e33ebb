// Polls the admin API, and starts the actions that the operator confirms.
import {showEvents, showSessions, showSlowQueries} from './activity.js';
import {current, plot} from './charts.js';
import {history, merge} from './history.js';
import * as panels from './panels.js';
import {byId, element, show} from './view.js';

const POLL_MILLIS = 2000;
const BACKUP_POLL_MILLIS = 60_000;
const TIMEOUT_MILLIS = 30_000;

let database = {nodes: [], statistics: {}};
let inspected = database;
let backupTarget = '';
let backupsRead = {millis: 0};
const watchedRuns = new Set();

const replicas = () => database.nodes.filter(node => node.role === 'replica');

const ACTIONS = {
  'switchover': {
    obstacle: () => replicas().length === 0 ? 'A switchover needs a serving replica.' : '',
    effect: () => 'The primary becomes a replica and disconnects its direct clients. Transactions '
      + 'that do not finish within drain.timeout are rolled back.',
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

async function refreshSessions() {
  if (location.hash === '#sessions') {
    try {
      const instance = byId('instance').value;
      showSessions(await request(`sessions?instance=${instance}`),
        (session, queryOnly) => askToKill({instance, ...session}, queryOnly));
    } catch (error) {
      show('session-list', `Cannot list the sessions: ${error.message}`);
    }
  }
}

/** Shows the statements and lock waits of the selected instance. */
async function inspect() {
  const instance = byId('instance').value;
  inspected = instance === 'db' ? database : await request(`database?instance=${instance}`);
  panels.showStatements(inspected);
  panels.showLockWaits(inspected);
}

function showTab() {
  const tabs = [...document.querySelectorAll('.tab')];
  const shown = tabs.find(tab => `#${tab.dataset.tab}` === location.hash) ?? tabs[0];
  tabs.forEach(tab => { tab.hidden = tab !== shown; });
  for (const link of byId('tabs').children) {
    link.ariaCurrent = link.hash === `#${shown.dataset.tab}` ? 'page' : null;
  }
  refreshSessions();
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
    const routes = ['database', 'cluster', 'nodes', 'chunks', 'plans?all=true', 'actions',
      'health', 'instances', `history?after=${history.cursor}`];
    const [nodes, cluster, servers, chunks, plans, runs, findings, instances, recorded] =
      await Promise.all(routes.map(route => request(route)));
    database = nodes;
    merge(recorded);
    panels.showHealth(database, cluster, servers, findings);
    panels.showSchedule(database);
    panels.showInstances(instances);
    panels.showNodes(database, current().throughput ?? {});
    plot();
    showEvents();
    showSlowQueries();
    await inspect();
    panels.showPlacement(servers, chunks);
    panels.showRepairs(plans);
    showActions(runs);
    refreshBackups(runs.find(run => run.action === 'backup'));
    await refreshSessions();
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

/** The dialog stays open and shows the error if the action fails. */
function askToConfirm(label, effect, action) {
  show('dialog-title', `${label}?`);
  show('dialog-text', ...effect);
  show('dialog-error');
  show('confirm', label);
  byId('successor-field').hidden = true;
  byId('confirm').onclick = async () => {
    byId('confirm').disabled = true;
    try {
      await action();
      byId('dialog').close();
    } catch (error) {
      show('dialog-error', error.message);
    } finally {
      byId('confirm').disabled = false;
    }
  };
  byId('dialog').showModal();
}

function askToStart(name) {
  const isSwitchover = name === 'switchover';
  askToConfirm(byId(name).textContent, [ACTIONS[name].effect()], async () => {
    await request(`actions/${name}`, isSwitchover ? {to: byId('successor').value} : {});
    watchedRuns.add(name);
    byId(name).disabled = true;
  });
  show('successor', ...replicas().map(node => new Option(node.name)));
  byId('successor').selectedIndex = 0;
  byId('successor-field').hidden = !isSwitchover;
}

function askToKill({instance, node, incarnation, connection, user, digest}, queryOnly) {
  const subject = `connection ${connection} of ${user} on ${node}`
    + (instance === 'db' ? '' : ` of instance ${instance}`);
  const effect = queryOnly
    ? `The statement that ${subject} is running then ends with an error.`
    : `This closes ${subject} and rolls back its transaction.`;
  askToConfirm(queryOnly ? 'Kill query' : 'Kill', [effect, element('code', digest)], async () => {
    await request('sessions/kill', {instance, node, incarnation, connection, queryOnly});
    refreshSessions();
  });
}

Object.keys(ACTIONS).forEach(name => { byId(name).onclick = () => askToStart(name); });
byId('period').onchange = plot;
byId('event-kind').onchange = showEvents;
window.onhashchange = showTab;
byId('cancel').onclick = () => byId('dialog').close();
byId('statement-node').onchange = () => panels.showStatements(inspected);
byId('instance').onchange = () => Promise.all([inspect(), refreshSessions()]);
showTab();
poll();
