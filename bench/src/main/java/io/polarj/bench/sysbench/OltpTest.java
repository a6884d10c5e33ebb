package io.polarj.bench.sysbench;

import java.sql.SQLException;

/** The sysbench OLTP tests, each defined by its transaction. */
enum OltpTest {
  OLTP_POINT_SELECT {
    @Override
    void transaction(Client client) throws SQLException {
      client.point(client.anyTable());
    }
  },
  OLTP_READ_ONLY {
    @Override
    void transaction(Client client) throws SQLException {
      client.begin();
      reads(client);
      client.commit();
    }
  },
  OLTP_READ_WRITE {
    @Override
    void transaction(Client client) throws SQLException {
      client.begin();
      reads(client);
      writes(client);
      client.commit();
    }
  },
  OLTP_WRITE_ONLY {
    @Override
    void transaction(Client client) throws SQLException {
      client.begin();
      writes(client);
      client.commit();
    }
  },
  OLTP_UPDATE_INDEX {
    @Override
    void transaction(Client client) throws SQLException {
      client.updateIndexed(client.anyTable());
    }
  },
  OLTP_UPDATE_NON_INDEX {
    @Override
    void transaction(Client client) throws SQLException {
      client.updateNotIndexed(client.anyTable());
    }
  },
  OLTP_INSERT {
    @Override
    void transaction(Client client) throws SQLException {
      client.insertText(client.anyTable());
    }
  },
  OLTP_DELETE {
    @Override
    void transaction(Client client) throws SQLException {
      client.delete(client.anyTable(), client.anyId());
    }
  },
  /** Not one of sysbench's. Both indexes of a spread table get keys at random places. */
  RANDOM_INSERT {
    @Override
    void transaction(Client client) throws SQLException {
      client.insertRandom(client.anyTable(), RANDOM_ROWS);
    }
  };

  private static final int RANDOM_ROWS = 10;
  private static final int POINT_SELECTS = 10;

  abstract void transaction(Client client) throws SQLException;

  /** Runs ten point selects on one table, then each kind of range query on a random table. */
  private static void reads(Client client) throws SQLException {
    int table = client.anyTable();
    for (int i = 0; i < POINT_SELECTS; i++) {
      client.point(table);
    }
    client.range(OltpStatement.SIMPLE_RANGE, client.anyTable());
    client.range(OltpStatement.SUM_RANGE, client.anyTable());
    client.range(OltpStatement.ORDER_RANGE, client.anyTable());
    client.range(OltpStatement.DISTINCT_RANGE, client.anyTable());
  }

  private static void writes(Client client) throws SQLException {
    client.updateIndexed(client.anyTable());
    client.updateNotIndexed(client.anyTable());
    int table = client.anyTable();
    int id = client.anyId();
    client.delete(table, id);
    client.insert(table, id);
  }
}
