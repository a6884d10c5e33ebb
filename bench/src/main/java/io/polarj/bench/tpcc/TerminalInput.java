package io.polarj.bench.tpcc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Draws the transactions of one terminal from a shuffled deck (clause 5.2.4.2). A terminal has one
 * home warehouse. With fewer terminals than warehouses it has several, so that all data is used.
 */
final class TerminalInput {
  final TpccRandom random;
  private final int[] homeWarehouses;
  private final int stockLevelDistrict;
  private final List<TransactionType> deck = new ArrayList<>();

  /** Terminals are numbered from 0. */
  TerminalInput(Scale scale, int terminal, int terminals, SplittableRandom source) {
    random = new TpccRandom(source, scale);
    int warehouses = scale.warehouses();
    homeWarehouses =
        IntStream.iterate(terminal % warehouses + 1, w -> w <= warehouses, w -> w + terminals)
            .toArray();
    stockLevelDistrict = terminal / warehouses % Scale.DISTRICTS + 1;
  }

  TransactionType nextType() {
    if (deck.isEmpty()) {
      for (TransactionType type : TransactionType.values()) {
        deck.addAll(Collections.nCopies(type.percent, type));
      }
      random.shuffle(deck);
    }
    return deck.removeLast();
  }

  Transaction draw(TransactionType type) {
    int home = homeWarehouses[random.uniform(0, homeWarehouses.length - 1)];
    return switch (type) {
      case NEW_ORDER -> NewOrder.draw(random, home);
      case PAYMENT -> Payment.draw(random, home);
      case ORDER_STATUS -> new OrderStatus(CustomerSelector.draw(random, home, random.district()));
      case DELIVERY -> new Delivery(home, random.uniform(1, 10));
      case STOCK_LEVEL -> new StockLevel(home, stockLevelDistrict, random.uniform(10, 20));
    };
  }
}
