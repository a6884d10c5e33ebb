// The page's copy of the server's history, which it reads incrementally.

const DAY_MILLIS = 86_400_000;
const MAX_RECORDS = 1500;
const PARTS = ['samples', 'minutes', 'events', 'repairs', 'backups', 'ddl', 'slow'];

/** Each part is a list in order of time. `nowMillis` is the server's clock. */
export const history = {cursor: '', nowMillis: 0, ...Object.fromEntries(PARTS.map(p => [p, []]))};

export function merge(answer) {
  Object.assign(history, {cursor: answer.cursor, nowMillis: answer.nowMillis});
  for (const part of PARTS) {
    const byKey = new Map([...history[part], ...answer[part]].map(record => [record.key, record]));
    history[part] = [...byKey.values()]
      .filter(record => record.millis >= answer.nowMillis - DAY_MILLIS)
      .sort((a, b) => a.millis - b.millis)
      .slice(-MAX_RECORDS);
  }
}
