// Polls the admin API, and starts the actions that the operator confirms.
import {showEvents, showSessions, showSlowQueries} from './activity.js';
import {current, plot} from './charts.js';
import {history, merge} from './history.js';
import {
  BACKUP_ADVICE, INSTANCE, IS_DEFAULT, NAME, isIdle, isSinglePort, select,
} from './instance.js';
import * as panels from './panels.js';
import {connectRules, refreshRules, showTimeLegend} from './rules.js';
import {byId, element, show} from './view.js';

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
    effect: () => 'The primary becomes a replica and disconnects its direct clients. Transactions '
      + 'that do not finish within drain.timeout are rolled back.',
  },
  'add-reader': {
    obstacle: instance => isSinglePort(instance) ? 'The first replica restarts a branch.' : '',
    effect: () => IS_DEFAULT
      ? 'A read replica starts on the next free port and runs until the cluster stops.'
      : 'The instance gets one more read replica, until polarj instance set removes it.',
  },
  'backup': {
    obstacle: () => backupTarget ? '' : BACKUP_ADVICE,
    effect: () => `A snapshot is copied to ${backupTarget} while the database keeps running.`,
  },
};

/** Every request names the page's instance. The pool's routes answer the same for all. */
async function request(route, body) {
  // A relative URL would inherit credentials from the address bar, which fetch refuses.
  const url = new URL(`${location.origin}/v1/${route}`);
  if (!body) {
    url.searchParams.set('instance', INSTANCE);
  }
  const response = await fetch(url, {
    method: body ? 'POST' : 'GET',
    headers: {'Content-Type': 'application/json'},
    body: body && JSON.stringify({...body, instance: INSTANCE}),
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
      showSessions(await request('sessions'), askToKill);
    } catch (error) {
      show('session-list', `Cannot list the sessions: ${error.message}`);
    }
  }
}

async function refreshVisibleRules() {
  if (location.hash === '#queries') {
    await refreshRules();
  }
}

function showTab() {
  const tabs = [...document.querySelectorAll('.tab')];
  const shown = tabs.find(tab => `#${tab.dataset.tab}` === location.hash) ?? tabs[0];
  tabs.forEach(tab => { tab.hidden = tab !== shown; });
  for (const link of byId('tabs').children) {
    link.ariaCurrent = link.hash === `#${shown.dataset.tab}` ? 'page' : null;
  }
  refreshSessions();
  refreshVisibleRules();
}

function showActions(instance, runs) {
  const running = runs.filter(run => run.state === 'RUNNING').map(run => run.action);
  running.forEach(name => watchedRuns.add(name));
  panels.showRuns(runs.filter(run => run.state === 'FAILED' || watchedRuns.has(run.action)));
  for (const [name, action] of Object.entries(ACTIONS)) {
    const obstacle = (isIdle(instance) && `The instance is ${instance.state}.`)
      || (running.includes(name) ? 'This action is running.' : action.obstacle(instance));
    Object.assign(byId(name), {disabled: obstacle !== '', title: obstacle});
  }
}

async function refresh(instance) {
  const routes = ['database', 'cluster', 'nodes', 'chunks', 'plans?all=true', 'actions',
    'health', `history?after=${history.cursor}`];
  const [nodes, cluster, servers, chunks, plans, runs, findings, recorded] =
    await Promise.all(routes.map(route => request(route)));
  database = nodes;
  merge(recorded);
  panels.showHealth(instance, database, cluster, servers, findings);
  panels.showSchedule(database);
  panels.showNodes(database, current().throughput ?? {});
  plot();
  showEvents();
  await refreshVisibleRules();
  showSlowQueries();
  panels.showStatements(database);
  panels.showLockWaits(database);
  panels.showPlacement(servers, chunks);
  panels.showRepairs(plans);
  showActions(instance, runs);
  refreshBackups(runs.find(run => run.action === 'backup'));
  await refreshSessions();
}

function showFailure(status, explanation) {
  panels.showStatus(status, 'error', [explanation]);
  Object.keys(ACTIONS).forEach(name => { byId(name).disabled = true; });
}

async function poll() {
  try {
    const instances = await request('instances');
    const instance = select(instances);
    document.querySelector('main').hidden = !instance;
    panels.showInstances(instances);
    if (instance) {
      await refresh(instance);
    } else {
      showFailure('Not found', 'This instance has been purged, or never existed. Choose another.');
    }
    document.body.classList.remove('stale');
  } catch (error) {
    showFailure('Unreachable',
      `Cannot read from PolarCtrl (${error.message}). The database may still be serving. Retrying.`);
    document.body.classList.add('stale');
  }
  setTimeout(poll, POLL_MILLIS);
}

/** The dialog stays open and shows the error if the action fails. */
function askToConfirm(label, effect, action) {
  show('dialog-title', `${label} on ${NAME}?`);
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

function askToKill({node, incarnation, connection, user, digest}, queryOnly) {
  const subject = `connection ${connection} of ${user} on ${node}`;
  const effect = queryOnly
    ? `The statement that ${subject} is running then ends with an error.`
    : `This closes ${subject} and rolls back its transaction.`;
  askToConfirm(queryOnly ? 'Kill query' : 'Kill', [effect, element('code', digest)], async () => {
    await request('sessions/kill', {node, incarnation, connection, queryOnly});
    refreshSessions();
  });
}

Object.keys(ACTIONS).forEach(name => { byId(name).onclick = () => askToStart(name); });
byId('period').onchange = plot;
byId('event-kind').onchange = showEvents;
window.onhashchange = showTab;
byId('cancel').onclick = () => byId('dialog').close();
byId('statement-node').onchange = () => panels.showStatements(database);
connectRules(request);
showTimeLegend();
showTab();
poll();
