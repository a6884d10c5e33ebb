package io.polarj.bench.tpcc;

/** The cardinalities of a database. {@code customers} is the number per district. */
record Scale(int warehouses, int items, int customers) {
  static final int DISTRICTS = 10;

  /** The cardinalities that the specification prescribes (clause 1.2). */
  static Scale standard(int warehouses) {
    return new Scale(warehouses, 100_000, 3_000);
  }

  /** The number of orders per district that are already delivered after loading. */
  int deliveredOrders() {
    return customers * 7 / 10;
  }

  /** The number of distinct last names. Each occurs in every district. */
  int lastNames() {
    return customers / 3;
  }
}
