// Shows where a statement's time goes, lists the statement rules, and edits one.
import {badge, byId, count, duration, element, percent, show, sum, table} from './view.js';

const PARTS = [
  ['cpuNanos', 'cpu', 'CPU'],
  ['pageReadNanos', 'pages', 'page reads'],
  ['rowLockNanos', 'rows', 'row locks'],
  ['metadataLockNanos', 'metadata', 'metadata locks'],
  ['commitNanos', 'commit', 'commit'],
  ['queueNanos', 'queue', 'rule queue'],
];
const MATCHABLE = /^(\(|(SELECT|WITH|TABLE|VALUES|INSERT|REPLACE|UPDATE|DELETE|CALL(?! dbms_rule\b))\b)/;
const MIN_NAMED_SHARE = 0.05;

let request;
let rules = [];

/** Gives this module the function that calls the admin API. */
export const connectRules = api => { request = api; };

/** A node of release 0.6 reports no times. */
export const addTimes = (first, second) => first && second
  ? Object.fromEntries(PARTS.map(([field]) => [field, first[field] + second[field]]))
  : first ?? second;

/** Parallel workers can make the parts exceed the duration. */
export function timeBreakdown(times, totalNanos) {
  if (!times) {
    return '–';
  }
  const known = PARTS.map(([field, style, label]) => ({nanos: times[field], style, label}));
  const rest = Math.max(0, totalNanos - sum(known.map(part => part.nanos)));
  const parts = [...known, {nanos: rest, style: 'other', label: 'other'}]
    .filter(part => part.nanos > 0);
  const whole = sum(parts.map(part => part.nanos));
  const stack = element('div.stack', ...parts.map(({nanos, style}) => {
    const segment = element(`i.${style}`);
    segment.style.width = percent(nanos / whole);
    return segment;
  }));
  stack.title = parts.map(({nanos, label}) => `${label}: ${duration(nanos / 1e9)}`).join('\n');
  const largest = parts.filter(part => part.nanos / whole >= MIN_NAMED_SHARE)
    .sort((a, b) => b.nanos - a.nanos).slice(0, 2)
    .map(({nanos, label}) => `${label} ${Math.round(100 * nanos / whole)}%`);
  return [stack, element('small', largest.join(', '))];
}

export function showTimeLegend() {
  show('time-legend', ...[...PARTS, ['', 'other', 'other']]
    .flatMap(([, style, label]) => [element(`i.chunk.${style}`), ` ${label}`]));
}

const ruleOf = (schema, digest) =>
  rules.find(({rule}) => rule.digest === digest && rule.schema === schema)?.rule;

/** The button that edits the rule for a digest, unless no rule can match its statements. */
export function ruleButton(schema, digest, text) {
  if (!digest || text === '(syntax error)' || (text && !MATCHABLE.test(text))) {
    return '';
  }
  return Object.assign(element('button', ruleOf(schema, digest) ? 'Edit rule' : 'Add rule'), {
    name: 'rule',
    value: `${digest} ${schema ?? ''}`,
    onclick: () => edit(schema, digest, text),
  });
}

function effects({refused, maxRunning, maxQueued, hints}) {
  return [
    refused ? badge('refused', 'error') : '', ' ',
    maxRunning ? badge(`${count(maxRunning)} at a time, queue of ${count(maxQueued)}`, 'warn') : '',
    hints ? element('div', element('code', hints)) : '',
  ];
}

export async function refreshRules() {
  try {
    rules = await request('rules');
  } catch (error) {
    show('rules', `Cannot list the rules: ${error.message}`);
    return;
  }
  show('rules', table(rules, 'No statement has a rule. Add one from a statement on this page.', [
    ['Statement', ({rule}) => element('code', rule.text ?? rule.digest), 'wrap'],
    ['Database', ({rule}) => rule.schema ?? element('span.muted', 'any')],
    ['Effect', ({rule}) => effects(rule), 'wrap'],
    ['Hits', status => count(status.hits), 'number'],
    ['Rejected', status => count(status.rejected), 'number'],
    ['Running', status => status.rule.maxRunning ? count(status.running) : '–', 'number'],
    ['Waiting', status => status.rule.maxRunning ? count(status.queued) : '–', 'number'],
    ['', ({rule}) => ruleButton(rule.schema, rule.digest, rule.text), 'number'],
  ]));
}

/** The dialog stays open and shows the error if the action fails. */
const attempt = action => async () => {
  show('rule-error');
  try {
    await action();
  } catch (error) {
    show('rule-error', error.message);
  }
};

function edit(schema, digest, text) {
  const rule = ruleOf(schema, digest);
  const store = async effect => {
    await request('rules', {schema, digest, text, ...effect});
    byId('rule-dialog').close();
    await refreshRules();
  };
  const number = id => {
    if (!byId(id).checkValidity()) {
      throw new Error(byId(id).validationMessage);
    }
    return byId(id).value === '' ? null : Number(byId(id).value);
  };
  show('rule-title', `Rule in ${schema ?? 'every database'}`);
  show('rule-statement', text ?? digest);
  show('rule-note');
  show('rule-error');
  byId('rule-running').value = rule?.maxRunning || '';
  byId('rule-queued').value = rule?.maxRunning ? rule.maxQueued : '';
  byId('rule-hints').value = rule?.hints ?? '';
  byId('rule-refused').checked = rule?.refused ?? false;
  byId('rule-drop').hidden = !rule;
  byId('rule-drop').onclick = attempt(() => store({}));
  byId('rule-cancel').onclick = () => byId('rule-dialog').close();
  byId('rule-pin').onclick = attempt(async () => {
    const plan = await request(`rules/plan?${new URLSearchParams({schema: schema ?? '', digest})}`);
    byId('rule-hints').value = plan.hints;
    show('rule-note', `From the plan of ${plan.node}.`,
      ...plan.unpinned.map(part => ` Hints cannot pin ${part}.`));
  });
  byId('rule-save').onclick = attempt(() => {
    const effect = {
      maxRunning: number('rule-running'),
      maxQueued: number('rule-queued'),
      hints: byId('rule-hints').value.trim(),
      refused: byId('rule-refused').checked,
    };
    if (!effect.maxRunning && !effect.hints && !effect.refused) {
      throw new Error('Set a limit, refuse the statement or give hints.');
    }
    return store(effect);
  });
  byId('rule-dialog').showModal();
}
