// Renders the responses of the admin API.
import {BACKUP_ADVICE, isIdle, isSinglePort, linkTo} from './instance.js';
import {addTimes, ruleButton, timeBreakdown} from './rules.js';
import {
  badge, bar, byId, bytes, count, dateTime, duration, element, show, table,
} from './view.js';

const MAX_CHUNKS = 256;
const MAX_PLANS = 50;
const CERTIFICATE_WARNING_DAYS = 30;
const TONES = {
  primary: 'accent', replica: 'good', standby: 'good', down: 'error',
  running: 'good', sleeping: 'muted', failing: 'error',
  UP: 'good', LOST: 'error', RUNNING: 'accent', DONE: 'good', SUCCEEDED: 'good', FAILED: 'error',
};
const words = constant => constant.toLowerCase().replaceAll(/[_-]/g, ' ');
const capitalized = text => text[0].toUpperCase() + text.slice(1);
const state = name => badge(words(name), TONES[name] ?? 'warn');
const primaryOf = nodes => nodes.find(node => node.role === 'primary') ?? {};
const age = seconds => duration(Math.max(1, seconds));
const lastBackup = ({backup_age_seconds: seconds}) =>
  seconds === 'none' ? 'No backup is known.' : `The last backup is ${age(seconds)} old.`;

export function showStatus(text, tone, problems) {
  byId('health').className = `badge ${tone}`;
  show('health', text);
  show('problems', ...problems.map(problem => element(`p.${tone}`, problem)));
}

export function showHealth(instance, {nodes, writable, statistics}, cluster, servers, findings) {
  const isStandby = nodes.some(node => node.role === 'standby' && node.pid);
  const sentences = outage => findings
    .filter(finding => (finding.level === 'OUTAGE') === outage)
    .map(({problem}) => `${capitalized(problem)}.`);
  const outages = [...new Set([
    ...sentences(true),
    !writable && !isStandby && !isIdle(instance) && 'No node takes writes.',
  ])].filter(Boolean);
  const primary = primaryOf(nodes);
  const warnings = [
    primary.backup_overdue && `A backup is overdue. ${lastBackup(primary)}`,
    primary.backup_error && `The backup schedule is failing: ${primary.backup_error}`,
    primary.backup_verify_error && `Backup verification failed: ${primary.backup_verify_error}`,
    ...nodes.flatMap(node => [
      ['primary', 'replica', 'standby'].includes(node.role)
        ? node.pid && !statistics[node.name] && !isSinglePort(instance)
          && `Node ${node.name} did not report its statistics.`
        : `Node ${node.name} is ${node.role}.`,
      node.archive_error && `Redo archiving is failing: ${node.archive_error}`,
      node.audit_failing && `Node ${node.name} cannot write its audit log. Check its disk.`,
      node.connection_limit_reached
        && `Node ${node.name} has reached its limit of ${node.connection_limit_reached} connections.`,
      node.certificate_days < CERTIFICATE_WARNING_DAYS
        && `The certificate of ${node.name} has ${node.certificate_days} days left. `
          + 'Renew it with polarj certs.',
    ]),
    ...servers.filter(server => server.replicas > 0).map(server => server.state === 'UP'
      ? server.disk !== 'HEALTHY'
        && `The disk of ChunkServer ${server.node} is ${words(server.disk)}. ${server.diskMessage}`
      : `ChunkServer ${server.node} is ${words(server.state)}.`),
    ...sentences(false),
    cluster.differing && `Chunks with divergent replicas: ${cluster.differing}.`,
    cluster.stuck && `Repairs are blocked: ${cluster.message}`,
    findings.length > 0 && `Next: ${findings[0].remedy.replaceAll('`', '')}.`,
  ].filter(Boolean);
  const notes = [
    isIdle(instance) && `Instance ${instance.name} is ${instance.state}, and runs no nodes.`,
    isSinglePort(instance) && 'A branch reports no statistics before its first polarj instance set.',
  ].filter(Boolean);
  if (outages.length > 0) {
    showStatus('Unavailable', 'error', [...outages, ...warnings, ...notes]);
  } else if (warnings.length > 0) {
    showStatus('Degraded', 'warn', [...warnings, ...notes]);
  } else if (isIdle(instance)) {
    showStatus(capitalized(instance.state), 'muted', notes);
  } else {
    showStatus('Healthy', 'good', notes);
  }
}

export function showNodes({nodes, statistics}, rates) {
  const figure = (name, value, format) =>
    element('div', element('dt', name), element('dd', value === undefined ? '–' : format(value)));
  show('nodes', ...nodes.map(node => {
    const status = statistics[node.name]?.status ?? {};
    return element(`article.node.${node.role}`,
      element('h3', node.name, state(node.role)),
      element('small', `${node.address} · ${node.state}`,
        node.role === 'standby' ? ` · ${bytes(node.lag_bytes)} behind` : ''),
      element('dl',
        figure('Statements/s', rates[node.name], count),
        figure('Connections', status.Threads_connected, count),
        figure('Slow queries', status.Slow_queries, count),
        figure('Uptime', status.Uptime, duration)),
      node.purge_held_by
        ? element('small',
          `Purge is held back by ${node.purge_held_by} for ${duration(node.purge_held_seconds)}`)
        : '');
  }));
}

/** Shows the selected node's digests, or their totals over all nodes. */
export function showStatements({nodes, statistics}) {
  const filter = byId('statement-node');
  const names = nodes.filter(node => node.pid).map(node => node.name).sort();
  const selected = names.includes(filter.value) ? filter.value : '';
  show(filter.id, new Option('All nodes', ''), ...names.map(name => new Option(name)));
  filter.value = selected;

  const merged = new Map();
  for (const name of selected ? [selected] : names) {
    for (const row of statistics[name]?.statements ?? []) {
      const key = JSON.stringify([row.schema, row.hash ?? row.digest]);
      const other = merged.get(key) ?? {};
      const total = {...row, maxNanos: Math.max(row.maxNanos, other.maxNanos ?? 0)};
      for (const field of ['calls', 'errors', 'totalNanos', 'rowsExamined']) {
        total[field] += other[field] ?? 0;
      }
      merged.set(key, {...total, times: addTimes(row.times, other.times)});
    }
  }
  const rows = [...merged.values()].sort((a, b) => b.totalNanos - a.totalNanos);
  show('statements', table(rows, 'No statements have run yet.', [
    ['Digest', row => element('code', row.digest), 'wrap'],
    ['Database', row => row.schema ?? ''],
    ['Calls', row => count(row.calls), 'number'],
    ['Errors', row => count(row.errors), 'number'],
    ['Rows examined', row => count(row.rowsExamined), 'number'],
    ['Mean', row => duration(row.totalNanos / (row.calls || 1) / 1e9), 'number'],
    ['Max', row => duration(row.maxNanos / 1e9), 'number'],
    ['Total time', row => duration(row.totalNanos / 1e9), 'number'],
    ['', row => bar(row.totalNanos, rows[0].totalNanos)],
    ['Time spent on', row => timeBreakdown(row.times, row.totalNanos)],
    ['', row => ruleButton(row.schema, row.hash, row.digest)],
  ]));
}

export function showLockWaits({statistics}) {
  const waits = Object.entries(statistics)
    .flatMap(([node, {lockWaits}]) => lockWaits.map(wait => ({node, ...wait})));
  show('locks', table(waits, 'No statement is waiting for a lock.', [
    ['Statement', wait =>
      [element('code', wait.digest), element('small', `${wait.mode} on ${wait.object}`)], 'wrap'],
    ['Connection', wait => [wait.connection, element('small', wait.node)], 'number'],
    ['Blocked by', wait => wait.blockers.join(', '), 'number'],
    ['Waiting', wait => duration(wait.millis / 1000), 'number'],
  ]));
}

function replicaState(chunk, server) {
  const replica = chunk.replicas.find(({node}) => node === server.node);
  if (!replica) {
    return 'absent';
  }
  if (replica.lost || replica.nodeState !== 'UP') {
    return 'offline';
  }
  if (chunk.leader === server.node) {
    return 'leader';
  }
  return replica.caughtUp ? 'follower' : 'behind';
}

export function showPlacement(servers, chunks) {
  const healthy = chunk => chunk.state === 'HEALTHY';
  const shown = chunks.toSorted((a, b) => healthy(a) - healthy(b)).slice(0, MAX_CHUNKS);
  const square = (chunk, replica) => Object.assign(element(`i.chunk.${replica}`),
    {title: `Chunk ${chunk.chunk} (${words(chunk.state)}): ${replica}`});
  show('placement',
    table(servers, 'No ChunkServer has registered.', [
      ['Server', server => [`ChunkServer ${server.node}`, element('small', server.failureDomain)]],
      ['State', server => state(server.admin === 'DRAINING' ? server.admin : server.state)],
      ['Chunks', server => shown.map(chunk => square(chunk, replicaState(chunk, server))), 'wrap'],
      ['Disk', ({totalBytes, freeBytes}) =>
        [bar(totalBytes - freeBytes, totalBytes), element('small', `${bytes(freeBytes)} free`)]],
    ]),
    element('p.note', `${chunks.filter(healthy).length} of ${chunks.length} chunks are healthy.`,
      shown.length < chunks.length ? ` Showing ${shown.length}, the unhealthy ones first.` : ''));
}

export function showInstances(instances) {
  const link = each => Object.assign(element('a', each.name), {href: linkTo(each)});
  byId('instances').parentElement.style.display = instances.length === 0 ? 'none' : '';
  show('instances', table(instances, '', [
    ['Instance', each => [link(each), element('small', each.problems.join('; '))], 'wrap'],
    ['State', each => state(each.failing ? 'failing' : each.state)],
    ['Port', each => String(each.port)],
    ['Nodes', each => each.nodes.map(node => `${node.name} (${node.role})`).join(', '), 'wrap'],
    ['From', each => each.parent],
  ]));
}

export function showRepairs(plans) {
  const ended = plan => plan.endedMillis > 0;
  const shown = plans.toSorted((a, b) => ended(a) - ended(b) || b.id - a.id).slice(0, MAX_PLANS);
  show('repairs', table(shown, 'No chunk is being repaired or moved.', [
    ['Chunk', plan => plan.chunk],
    ['Reason', plan => [words(plan.kind), element('small', plan.message)], 'wrap'],
    ['Servers', plan => `${plan.from || '–'} → ${plan.to || '–'}`],
    ['State', plan => state(plan.state)],
    ['Progress', plan => ended(plan) ? dateTime(plan.endedMillis) : bar(plan.percent, 100)],
  ]));
}

export function showSchedule({nodes}) {
  const primary = primaryOf(nodes);
  show('backup-schedule', [
    'backup_age_seconds' in primary && lastBackup(primary),
    primary.backup_next && `The next is due ${dateTime(Date.parse(primary.backup_next))}.`,
    'backup_verify_age_seconds' in primary
      && `Verified ${age(primary.backup_verify_age_seconds)} ago.`,
    primary.backup_running && `Running: ${primary.backup_running}.`,
    primary.backup_waiting && `Waiting ${primary.backup_waiting}.`,
  ].filter(Boolean).join(' '));
}

export function showBackups({target, backups, windows, problems}) {
  show('backup-target', target);
  show('backups',
    ...problems.map(problem => element('p.error', problem)),
    table(backups, target ? 'No backups.' : BACKUP_ADVICE, [
      ['Backup', backup => element('code', backup.id)],
      ['Taken', backup => dateTime(backup.millis)],
      ['Data', backup => bytes(backup.dataBytes), 'number'],
      ['Stored', backup => bytes(backup.storedBytes), 'number'],
    ]),
    ...windows.filter(span => span.toMillis > span.fromMillis).map(({fromMillis, toMillis}) =>
      element('p.note', `Restorable from ${dateTime(fromMillis)} to ${dateTime(toMillis)}.`)));
}

export function showRuns(runs) {
  show('runs', ...runs.map(run => Object.assign(
    element('article.run',
      element('h3', byId(run.action).textContent, state(run.state)),
      element('small', dateTime(run.startedMillis)),
      element('code', run.output.join('\n'))),
    {id: `run-${run.action}`})));
}
