// Renders the event log, the sessions and the slow queries.
import {history} from './history.js';
import {ruleButton, timeBreakdown} from './rules.js';
import {badge, byId, count, duration, element, moment, show, sum, table} from './view.js';

const MAX_ROWS = 300;
const TONES = {INFO: 'muted', WARNING: 'warn', ERROR: 'error'};
const openPlans = new Set();

const seconds = value => value === 0 ? '< 1 s' : duration(value);
const newest = records => records.toSorted((a, b) => b.millis - a.millis).slice(0, MAX_ROWS);
const omitted = (records, advice) => records.length > MAX_ROWS
  ? element('p.note', `Showing the newest ${MAX_ROWS} of ${count(records.length)}. ${advice}`)
  : '';

export function showEvents() {
  const kinds = byId('event-kind').value.split(' ').filter(Boolean);
  const events = [history.events, history.repairs, history.backups, history.ddl].flat()
    .filter(event => kinds.length === 0 || kinds.includes(event.kind));
  const describe = ({kind, text, detail}) => kind === 'DDL'
    ? [element('code', detail), element('small', text)]
    : [text, element('small', detail)];
  show('events',
    table(newest(events), 'Nothing has happened in the last day.', [
      ['Time', event => moment(event.millis)],
      ['Kind', event => badge(event.kind, TONES[event.severity] ?? 'muted')],
      ['Event', describe, 'wrap.wide'],
    ]),
    omitted(events, 'Choose a kind to see older ones.'));
}

function statementWithPlan({key, query: {execution, plan, failed}}) {
  const details = element('details',
    element('summary', element('code', execution.digest), ' ',
      failed ? badge('failed', 'error') : ''),
    element('pre', plan || 'This statement has no plan.'));
  details.open = openPlans.has(key);
  details.ontoggle = () => details.open ? openPlans.add(key) : openPlans.delete(key);
  return details;
}

export function showSlowQueries() {
  show('slow',
    table(newest(history.slow), 'No statement has taken longer than long_query_time.', [
      ['Ended', slow => [moment(slow.millis), element('small', slow.node)]],
      ['Statement', statementWithPlan, 'wrap.wide'],
      ['User', ({query}) => query.execution.user],
      ['Database', ({query}) => query.execution.schema ?? ''],
      ['Rows examined', ({query}) => count(query.cost.rowsExamined), 'number'],
      ['Rows sent', ({query}) => count(query.cost.rowsSent), 'number'],
      ['Duration', ({query}) => duration(query.cost.nanos / 1e9), 'number'],
      ['Time spent on', ({query: {cost}}) => timeBreakdown(cost.times, cost.nanos)],
      ['', ({query: {execution, hash}}) => ruleButton(execution.schema, hash, execution.digest)],
    ]),
    omitted(history.slow, ''));
}

/** `onKill` gets the session, and whether only its statement is to end. */
export function showSessions({nodes, missing}, onKill) {
  const sessions = nodes.flatMap(({node, incarnation, sessions: listed}) =>
    listed.map(session => ({node, incarnation, ...session})));
  const button = (label, session, queryOnly) => Object.assign(element('button', label), {
    name: queryOnly ? 'kill-query' : 'kill',
    value: `${session.node} ${session.incarnation} ${session.connection}`,
    disabled: queryOnly && session.digest === '',
    onclick: () => onKill(session, queryOnly),
  });
  const activity = ({digest, state, transaction, proxied}) => {
    if (digest) {
      return [element('code', digest), element('small', state)];
    }
    return transaction
      ? badge('idle in transaction', 'warn')
      : element('span.muted', proxied ? 'idle, or reading on replicas' : 'idle');
  };
  const total = sum(nodes.map(node => node.total));
  show('session-count', total > sessions.length
    ? `${count(sessions.length)} of ${count(total)}, the busiest first`
    : `${count(total)} connected`);
  show('session-list',
    table(sessions, 'No client is connected.', [
      ['Connection', session =>
        [session.connection, element('small', session.node, session.proxied ? ', by proxy' : '')]],
      ['User', session => [session.user, element('small', session.host)]],
      ['Database', session => session.schema ?? ''],
      ['Statement', activity, 'wrap.wide'],
      ['For', session => seconds(session.seconds), 'number'],
      ['Transaction', ({transaction: open}) => open
        ? [seconds(open.seconds), element('small', `rows changed: ${count(open.rowsModified)}`)]
        : '–', 'number'],
      ['', session => [button('Kill query', session, true), button('Kill', session, false)]],
    ]),
    missing.length === 0 ? '' : element('p.note',
      `No list from ${missing.join(', ')}: down, busy or of an earlier release.`));
}
