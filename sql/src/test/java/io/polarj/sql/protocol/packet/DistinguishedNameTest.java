package io.polarj.sql.protocol.packet;

import static org.assertj.core.api.Assertions.assertThat;

import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class DistinguishedNameTest {
  private static String text(String rfc2253) {
    return DistinguishedName.text(new X500Principal(rfc2253));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EMAILADDRESS=a@b.example,CN=app,O=Shop,C=SE | /C=SE/O=Shop/CN=app/emailAddress=a@b.example
          CN=é,DC=example                             | /DC=example/CN=\\xC3\\xA9
          CN=a+OU=b                                   | /CN=a+OU=b
          2.999.300=x                                 | /2.999.300=x
          CN=a/CN\\=b\\+c                              | /CN=a\\/CN=b\\+c
          """)
  void nameHasTheFormOfOpenSsl(String name, String expected) {
    assertThat(text(name)).isEqualTo(expected);
  }

  @Test
  void longValueIsComplete() {
    assertThat(text("O=" + "x".repeat(300))).isEqualTo("/O=" + "x".repeat(300));
  }

  @Test
  void noValueImitatesAnotherName() {
    assertThat(text("O=a/CN\\=b")).isNotEqualTo(text("CN=b,O=a"));
    assertThat(text("CN=b,O=a\\\\")).isNotEqualTo(text("O=a/CN\\=b"));
    assertThat(text("CN=\\\\xC3\\\\xA9")).isNotEqualTo(text("CN=é"));
  }
}
