package io.polarj.server.security;

import io.polarj.server.config.SecurityDirectory;
import io.polarj.server.config.StartException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code polarj certs}. */
@Command(
    name = "certs",
    mixinStandardHelpOptions = true,
    description = {
      "Create or renew the certificates of a cluster's hosts.",
      "The first run also creates the authority, the admin token and root's password."
    })
public final class CertsCommand implements Runnable {
  private static final int MAX_DAYS = 3650;

  @Spec private CommandSpec spec;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      defaultValue = "polarj-certs",
      description = "Directory of the authority (default: ./polarj-certs).")
  private Path directory;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "Validity of the certificates in days (default: 365).")
  private int days;

  @Parameters(
      paramLabel = "HOST[=ADDRESS,...]",
      description =
          "A host, and further names or IP addresses under which clients reach it. Without hosts,"
              + " all existing certificates are renewed.")
  private List<String> arguments = List.of();

  @Override
  public void run() {
    if (days < 1 || days > MAX_DAYS) {
      throw new StartException("--days must be between 1 and " + MAX_DAYS);
    }
    Map<String, List<String>> hosts = CertificateAuthority.parseHosts(arguments);
    boolean created = !CertificateAuthority.exists(directory);
    if (created && hosts.isEmpty()) {
      throw new StartException(
          "there is no authority in "
              + directory
              + "; name its directory with --dir, or name hosts to create one");
    }
    CertificateAuthority authority = new CertificateAuthority(directory);
    authority.add(hosts);
    if (hosts.isEmpty()) {
      hosts.putAll(authority.hosts());
    }
    PrintWriter out = spec.commandLine().getOut();
    if (created) {
      out.printf(
          "Created an authority in %s. Keep that directory private, and keep it for renewals.%n"
              + "The admin token and root's password are in %s.%n",
          directory, directory.resolve(SecurityDirectory.SECRETS_FILE));
    }
    LocalDate expiry = LocalDate.now(ZoneOffset.UTC).plusDays(days);
    hosts.forEach((host, addresses) ->
        out.printf(
            "%s: valid until %s%n",
            authority.issue(host, addresses, Duration.ofDays(days)), expiry));
    out.printf(
        "Copy each host's files into DATA/%s on that host. Running roles load a renewed"
            + " certificate by themselves.%n",
        SecurityDirectory.DEFAULT_NAME);
    out.flush();
  }
}
