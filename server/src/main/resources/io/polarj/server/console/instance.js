// The instance that the page shows. Choosing another loads a new page, so no answer, chart or
// button outlives the choice.
import {byId} from './view.js';

/** `db`, or NAME@ID, which a later instance of the same name does not match. */
export const INSTANCE = new URLSearchParams(location.search).get('instance') ?? 'db';
export const NAME = INSTANCE.split('@')[0];
export const IS_DEFAULT = INSTANCE === 'db';
export const BACKUP_ADVICE = IS_DEFAULT
  ? 'Set backup.target in polarj.conf to enable backups.'
  : `To enable backups, run polarj instance set ${NAME} --set backup.target=TARGET.`;

const DEFAULT = {name: 'db', state: 'running'};
const keyOf = ({name, id}) => id ? `${name}@${id}` : name;
const pageOf = key => `?instance=${key}${location.hash}`;

export const linkTo = instance => pageOf(keyOf(instance));
export const isIdle = ({state}) => !['running', 'failing'].includes(state);

/** A branch with a single port has none on which to report its statistics. */
export const isSinglePort = ({firstPort}) => firstPort === 0;

/** Fills the selector. Returns the page's instance, if it exists. */
export function select(further) {
  const all = [DEFAULT, ...further];
  const shown = all.find(each => keyOf(each) === INSTANCE);
  const named = further.find(each => each.name === INSTANCE);
  if (named) {
    location.replace(linkTo(named));
  }
  const choices = [
    ...all.map(each => [each.name, keyOf(each)]),
    ...shown ? [] : [[`${NAME} (not found)`, INSTANCE]],
  ];
  const selector = byId('instance');
  if (choices.join() !== [...selector.options].map(({text, value}) => [text, value]).join()) {
    selector.replaceChildren(...choices.map(choice => new Option(...choice)));
    selector.value = INSTANCE;
  }
  selector.parentElement.hidden = choices.length === 1;
  return shown;
}

byId('instance').onchange = ({target}) => {
  const chosen = target.value;
  target.value = INSTANCE; // This page stays until the next has loaded, and Back returns to it.
  location.assign(pageOf(chosen));
};
if (!IS_DEFAULT) {
  document.title = `${NAME} · ${document.title}`;
}
