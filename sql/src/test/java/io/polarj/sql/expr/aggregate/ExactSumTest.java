package io.polarj.sql.expr.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ExactSumTest {
  @Test
  void sumsAndSumsOfSquaresAreRoundedOnce() {
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      ExactSum[] sums = {new ExactSum(), new ExactSum()};
      BigDecimal expected = BigDecimal.ZERO;
      boolean squares = round % 2 == 0;
      int spread = 1 + random.nextInt(400);
      for (int term = 0; term < 20; term++) {
        double value = Math.scalb(random.nextGaussian(), random.nextInt(-spread, spread));
        expected = expected.add(new BigDecimal(value).pow(squares ? 2 : 1));
        if (squares) {
          sums[term % 2].addSquare(value);
        } else {
          sums[term % 2].add(value);
        }
      }
      sums[0].add(sums[1]);
      assertThat(sums[0].value().dividedBy(1))
          .as("round %d", round)
          .isEqualTo(expected.doubleValue());
    }
  }

  @Test
  void theLargestTermsCancelWithoutLosingTheSmallest() {
    ExactSum sum = new ExactSum();
    assertThat(sum.value().dividedBy(1)).isZero();
    for (double term :
        new double[] {
          Double.MAX_VALUE, Double.MIN_VALUE, Double.MAX_VALUE, -Double.MAX_VALUE, -Double.MAX_VALUE
        }) {
      sum.add(term);
    }
    assertThat(sum.value().dividedBy(1)).isEqualTo(Double.MIN_VALUE);
  }

  @Test
  void digitsCarryBeforeTheyOverflow() {
    ExactSum sum = new ExactSum();
    sum.add(-Math.PI);
    for (int doubling = 0; doubling < 100; doubling++) {
      ExactSum twice = new ExactSum();
      twice.add(sum);
      twice.add(sum);
      sum = twice;
    }
    assertThat(sum.value().dividedBy(1)).isEqualTo(Math.scalb(-Math.PI, 100));
  }
}
