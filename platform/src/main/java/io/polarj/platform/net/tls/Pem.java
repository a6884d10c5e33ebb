package io.polarj.platform.net.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** The certificates and the private key in a PEM file. Every error names the file. */
public final class Pem {
  public static final String CERTIFICATE = "CERTIFICATE";
  public static final String PRIVATE_KEY = "PRIVATE KEY";

  /** PKCS #1, which Helm and cert-manager write. */
  private static final String RSA_PRIVATE_KEY = "RSA PRIVATE KEY";

  /** The version and algorithm of an RSA key in PKCS #8. */
  private static final String RSA_KEY_INFO = "020100300d06092a864886f70d0101010500";

  private static final int MAX_BYTES = 1 << 20;

  private final Path file;
  private final String text;

  private Pem(Path file, String text) {
    this.file = file;
    this.text = text;
  }

  public static Pem read(Path file) throws IOException {
    try (var input = Files.newInputStream(file)) {
      return new Pem(file, new String(input.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      throw new IOException(file + " is missing", e);
    } catch (IOException e) {
      throw new IOException("cannot read " + file + " (" + e + ")", e);
    }
  }

  public static String block(String label, byte[] der) {
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(label, base64);
  }

  /** Returns at least one certificate. */
  public List<X509Certificate> certificates() throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] der : blocks(CERTIFICATE)) {
        certificates.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der)));
      }
    } catch (CertificateException e) {
      throw new IOException(file + " holds a damaged certificate", e);
    }
    return List.copyOf(certificates);
  }

  /**
   * Returns the key of the first certificate. Refuses a file that other users can access, except
   * for the group of a read-only file of root's, which is how Kubernetes shares a Secret with a
   * pod.
   */
  public PrivateKey privateKey() throws IOException {
    String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    boolean secret = mode.equals("r--r-----") && Files.getAttribute(file, "unix:uid").equals(0);
    if (!mode.endsWith("------") && !secret) {
      throw new IOException(
          "%1$s holds a private key and is open to other users (run `chmod 600 %1$s`, or mount its Secret with `defaultMode: 0440`)"
              .formatted(file));
    }
    try {
      return KeyFactory.getInstance(certificates().getFirst().getPublicKey().getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8Key()));
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " holds a damaged private key", e);
    }
  }

  /** The JDK reads only PKCS #8: a DER sequence that ends with the key as an octet string. */
  private byte[] pkcs8Key() throws IOException {
    if (!text.contains("BEGIN " + RSA_PRIVATE_KEY)) {
      return blocks(PRIVATE_KEY).getFirst();
    }
    String key = HexFormat.of().formatHex(blocks(RSA_PRIVATE_KEY).getFirst());
    return HexFormat.of().parseHex(derElement("30", RSA_KEY_INFO + derElement("04", key)));
  }

  /** In hexadecimal. The length of every RSA key takes two bytes. */
  private static String derElement(String tag, String content) {
    return tag + "82" + HexFormat.of().toHexDigits((short) (content.length() / 2)) + content;
  }

  private List<byte[]> blocks(String label) throws IOException {
    List<byte[]> blocks;
    try {
      blocks =
          Pattern.compile("-----BEGIN %1$s-----([^-]*)-----END %1$s-----".formatted(label))
              .matcher(text)
              .results()
              .map(match -> Base64.getMimeDecoder().decode(match.group(1)))
              .toList();
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " holds a damaged " + label + " block", e);
    }
    if (blocks.isEmpty()) {
      throw new IOException(file + " holds no complete " + label + " block");
    }
    return blocks;
  }
}
