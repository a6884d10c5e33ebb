package io.polarj.sql.metadata.account;

import org.jspecify.annotations.NullMarked;

/**
 * REQUIRE X509, SUBJECT, ISSUER and CIPHER: the client must present a trusted certificate. An empty
 * component matches anything, and the others are compared exactly. Stored as JSON.
 */
@NullMarked
public record CertificateRequirement(String subject, String issuer, String cipher) {
  /** REQUIRE X509. */
  public static final CertificateRequirement ANY = new CertificateRequirement("", "", "");
}
