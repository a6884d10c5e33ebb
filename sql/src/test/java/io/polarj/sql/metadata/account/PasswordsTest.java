package io.polarj.sql.metadata.account;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PasswordsTest {
  @ParameterizedTest
  @ValueSource(strings = {" ", "/* c */", " -- c\n", " # c\n", " /*!80000 "})
  void aCommentDoesNotHideAPasswordFromRedaction(String separator) {
    assertThat(Passwords.redact("CREATE USER u IDENTIFIED" + separator + "BY 'xyz'"))
        .endsWith("<secret>")
        .doesNotContain("xyz");
  }
}
