package io.polarj.polarctrl.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.admin.TokenPolicy.Verdict;
import java.net.InetAddress;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class TokenPolicyTest {
  private static final InetAddress WILDCARD = InetAddress.ofLiteral("0.0.0.0");

  @Test
  void withoutATokenOnlyStorageRoutesAreServedOffLoopback() {
    assertThat(new TokenPolicy("", WILDCARD).check("Bearer ", true))
        .isEqualTo(Verdict.TOKEN_NOT_CONFIGURED);
    assertThat(new TokenPolicy("", WILDCARD).check(null, false)).isEqualTo(Verdict.ALLOWED);
    assertThat(new TokenPolicy("", InetAddress.getLoopbackAddress()).check(null, true))
        .isEqualTo(Verdict.ALLOWED);
  }

  @Test
  void onlyTheExactTokenIsAccepted() {
    TokenPolicy policy = new TokenPolicy("abc", WILDCARD);
    for (String header :
        Arrays.asList(
            null, "", "abc", "Bearer", "Bearer ab", "Bearer abcd", "Basic !", "Basic YWJjOg==")) {
      assertThat(policy.check(header, false)).as(header).isEqualTo(Verdict.WRONG_TOKEN);
    }
    assertThat(policy.check("bearer abc", true)).isEqualTo(Verdict.ALLOWED);
    assertThat(policy.check("Basic dTphYmM=", true)).isEqualTo(Verdict.ALLOWED);
  }
}
