// Prints the row events that ZongJi reads from the port in the first argument, one per line.
// It starts at the oldest file, and ends at a row of the table `last`. After the first row of
// `renamed`, it changes that table, of which ZongJi has then cached the columns.
const ZongJi = require('@powersync/mysql-zongji');

const client = new ZongJi({
  host: '127.0.0.1',
  port: Number(process.argv[2]),
  user: 'root',
  dateStrings: true,
});
const changes = [
  'ALTER TABLE types.renamed RENAME COLUMN old_name TO new_name',
  'INSERT INTO types.renamed VALUES (2)',
  'FLUSH BINARY LOGS',
  'INSERT INTO types.last VALUES (1)',
];

setTimeout(() => {
  throw new Error('the last row did not arrive within two minutes');
}, 120_000).unref();

client.on('binlog', (event) => {
  if (!event.rows) {
    return;
  }
  const table = event.tableMap[event.tableId].tableName;
  for (const row of event.rows) {
    console.log(event.getEventName(), table, JSON.stringify(row));
  }
  if (table === 'renamed') {
    changes.splice(0).forEach((sql) => client.ctrlConnection.query(sql));
  } else if (table === 'last') {
    client.stop();
  }
});
// ZongJi reads the columns from the current schema, which the early rows of `computed` predate.
client.start({ serverId: 99, excludeSchema: { types: ['computed'] } });
