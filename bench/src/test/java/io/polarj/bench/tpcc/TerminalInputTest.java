package io.polarj.bench.tpcc;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The input distributions. Each tolerance is at least six standard deviations. */
class TerminalInputTest {
  private final TerminalInput input =
      new TerminalInput(Scale.standard(5), 1, 2, new SplittableRandom(1));

  private <T> List<T> draw(TransactionType type, Class<T> kind) {
    return Stream.generate(() -> kind.cast(input.draw(type))).limit(50_000).toList();
  }

  private static <T> double percent(List<T> values, Predicate<T> condition) {
    return 100.0 * values.stream().filter(condition).count() / values.size();
  }

  @Test
  void everyHundredTransactionsHaveTheRequiredMix() {
    List<TransactionType> types = Stream.generate(input::nextType).limit(100).toList();
    assertThat(Stream.of(TransactionType.values()).map(type -> Collections.frequency(types, type)))
        .containsExactly(45, 43, 4, 4, 4);
  }

  @Test
  void newOrdersHaveOnePercentRollbacksAndRemoteLines() {
    List<NewOrder> orders = draw(TransactionType.NEW_ORDER, NewOrder.class);
    assertThat(orders.stream().map(NewOrder::warehouse).distinct()).containsOnly(2, 4);
    assertThat(orders).allMatch(order -> order.lines().size() >= 5 && order.lines().size() <= 15);
    assertThat(percent(orders, order -> order.lines().getLast().item() > 100_000))
        .isBetween(0.7, 1.3);
    assertThat(percent(orders, order -> order.lines().getFirst().supplier() != order.warehouse()))
        .isBetween(0.7, 1.3);
  }

  @Test
  void paymentsSelectRemoteCustomersAndLastNames() {
    List<Payment> payments = draw(TransactionType.PAYMENT, Payment.class);
    assertThat(percent(payments, p -> p.customer().warehouse() != p.warehouse()))
        .isBetween(14.0, 16.0);
    assertThat(percent(payments, p -> p.customer().lastName() != null)).isBetween(58.0, 62.0);
    assertThat(TpccRandom.lastName(371)).isEqualTo("PRICALLYOUGHT");
  }

  @Test
  void customerNumbersAreSkewed() {
    var counts =
        Stream.generate(input.random::customer)
            .limit(30_000)
            .collect(groupingBy(id -> id, counting()));
    assertThat(counts.keySet()).allMatch(id -> id >= 1 && id <= 3000);
    assertThat(Collections.max(counts.values())).as("the mean is 10").isGreaterThan(300);
  }
}
