package io.polarj.sql.protocol;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.CertificateRequirement;
import io.polarj.sql.metadata.account.Credentials;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.LoginVariables;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.protocol.auth.Accounts;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.sql.protocol.auth.ImportedPasswords;
import io.polarj.sql.protocol.link.Greeting;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.protocol.packet.Compression;
import io.polarj.sql.protocol.packet.PacketChannel;
import io.polarj.sql.protocol.packet.PacketFramer;
import io.polarj.sql.protocol.packet.PacketReader;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.protocol.reply.ReplyWriter;
import io.polarj.sql.session.ConnectionAttributes;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.Collations;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection phase: the greeting, optional TLS, the client's response, an authentication method
 * switch if the client prefers another, and the result. Reads only one packet at a time.
 */
public final class Handshake {
  private static final Logger LOG = LoggerFactory.getLogger(Handshake.class);

  /** The contents of the client's handshake response. The compression is null without one. */
  record Result(int capabilities, String user, String schema, Compression compression) {}

  private record Response(
      int capabilities,
      String user,
      byte[] answer,
      String schema,
      String plugin,
      ConnectionAttributes attributes,
      Compression compression) {}

  private final PacketChannel channel;
  private final ServerContext server;
  private final Session session;
  private final InetAddress client;
  private boolean encrypted;
  private int offered = Capabilities.OFFERED;

  /** Null unless a proxy has greeted the client on this node's behalf. */
  private Greeting proxyGreeting;

  /** One per connection, because C clients answer COM_CHANGE_USER with the greeting's nonce. */
  private byte[] nonce = Accounts.newNonce();

  /** The collation that the client asked for, or null to use the global defaults. */
  private Collation clientCollation;

  public Handshake(
      PacketChannel channel, ServerContext server, Session session, InetAddress client) {
    this.channel = channel;
    this.server = server;
    this.session = session;
    this.client = client;
    session.audit().client(client);
  }

  /** The client answers this greeting. The node's own only tells the proxy of the current offer. */
  public void greetedByProxy(Greeting greeting) {
    proxyGreeting = greeting;
  }

  InetAddress clientAddress() {
    return client;
  }

  /** Performs the handshake. The caller must send any error it throws, such as ACCESS_DENIED. */
  Result run() throws PacketChannel.Closed {
    greet();
    Response response = readResponse();
    session.security().tls(channel.tls());
    AuthPlugin named = AuthPlugin.named(response.plugin());
    // A client that prefers another method than the greeting's may send an empty first answer.
    boolean answered =
        named == server.defaultPlugin()
            || (named == AuthPlugin.NATIVE && response.answer().length > 0)
            || (response.capabilities() & Capabilities.PLUGIN_AUTH) == 0;
    logIn(response.user(), named, answered ? response.answer() : null, response.capabilities());
    session.security().attributes(response.attributes());
    return new Result(
        response.capabilities(), response.user(), response.schema(), response.compression());
  }

  /**
   * Authenticates the client, if possible by the method that it has named.
   *
   * @param named null if the client has named no method or an unknown one
   * @param firstAnswer null if the client has not answered the nonce
   */
  private void logIn(String user, AuthPlugin named, byte[] firstAnswer, int capabilities)
      throws PacketChannel.Closed {
    session.audit().loginBegan(user);
    if (!encrypted && session.variable(Variables.REQUIRE_SECURE_TRANSPORT)) {
      throw SqlError.SECURE_TRANSPORT_REQUIRED.with();
    }
    String host = Accounts.hostName(client);
    try {
      Account account = server.accounts().find(user, client, session.services().engine().catalog());
      Credentials credentials = account == null ? Credentials.NONE : account.login().credentials();
      AuthPlugin plugin = choosePlugin(credentials, named);
      byte[] answer = plugin == named && firstAnswer != null ? firstAnswer : switchTo(plugin);
      boolean fast = Accounts.proves(credentials, plugin, answer, nonce);
      if (account == null
          || !(fast || (answer.length > 0 && sendsPassword(credentials)))
          || !meetsRequirement(account)) {
        throw SqlError.ACCESS_DENIED.with(user, host, answer.length > 0 ? "YES" : "NO");
      }
      if (account.login().locked()) {
        session.statistics().increment(StatusCounter.LOCKED_CONNECTS);
        throw SqlError.ACCOUNT_LOCKED.with(new AccountName(user, host).quoted());
      }
      boolean expired =
          account
              .login()
              .expiry()
              .isDue(
                  session.services().clock().wallTime(),
                  session.variable(LoginVariables.DEFAULT_PASSWORD_LIFETIME));
      if (expired && (capabilities & Capabilities.CAN_HANDLE_EXPIRED_PASSWORDS) == 0) {
        throw SqlError.MUST_CHANGE_PASSWORD_LOGIN.with();
      }
      boolean configured = server.accounts().configuredUsers().contains(user);
      session
          .services()
          .sessions()
          .accountUsage()
          .logIn(
              session, account, configured ? 0 : session.variable(Variables.MAX_USER_CONNECTIONS));
      if (plugin == AuthPlugin.SHA2 && answer.length > 0 && fast) {
        channel.writer().begin().writeByte(1).writeByte(3).end(); // fast authentication succeeded
      }
      session.security().logIn(account.name(), server.accounts().configuredUsers());
      session.security().authenticated();
      session.security().passwordExpired(expired);
      session.audit().admitLogin();
    } catch (EngineException e) {
      throw EngineErrors.translated(e, "", "");
    }
    session.security().user(user + "@" + host);
  }

  /** The client is not told why it fails, so the reason goes to the server's log. */
  private boolean meetsRequirement(Account account) {
    CertificateRequirement required = account.login().certificate();
    String shortfall = required == null ? null : session.security().tls().shortfall(required);
    if (!encrypted && account.login().requireSsl()) {
      shortfall = "the account requires TLS, and the client has not used it";
    }
    if (shortfall != null) {
      LOG.warn("refused a login as {}: {}", account.name().quoted(), shortfall);
    }
    return shortfall == null;
  }

  /** An imported hash can verify only its own method. */
  private AuthPlugin choosePlugin(Credentials credentials, AuthPlugin named) {
    if (credentials.nativeOnly()) {
      return AuthPlugin.NATIVE;
    }
    return credentials.importedHash().isEmpty()
        ? Objects.requireNonNullElse(named, server.defaultPlugin())
        : AuthPlugin.SHA2;
  }

  /** Asks for the password itself if the account has an imported hash, and verifies it. */
  private boolean sendsPassword(Credentials credentials) throws PacketChannel.Closed {
    if (credentials.importedHash().isEmpty()) {
      return false;
    }
    channel.writer().begin().writeByte(1).writeByte(4).end(); // full authentication is needed
    byte[] answer = readAnswer();
    if (!encrypted && Arrays.equals(answer, new byte[] {2})) { // a request for the public key
      channel.writer().begin().writeByte(1).writeBytes(ImportedPasswords.publicKey()).end();
      answer = readAnswer();
    }
    return ImportedPasswords.verify(
        credentials, encrypted ? answer : ImportedPasswords.decrypt(answer, nonce));
  }

  private void greet() {
    String allowed = session.variable(Variables.PROTOCOL_COMPRESSION_ALGORITHMS);
    for (Compression.Algorithm algorithm : Compression.Algorithm.values()) {
      if (channel.offersCompression() && allowed.contains(algorithm.sqlName())) {
        offered |= algorithm.capability();
      }
    }
    // The proxy may move the session to any node.
    if (session.services().engine().formatLevel().atLeast(FormatLevel.V0_6)) {
      offered |= Capabilities.QUERY_ATTRIBUTES;
    }
    int capabilities = channel.offersTls() ? offered | Capabilities.SSL : offered;
    PacketWriter out = channel.writer();
    out.sequence(0);
    Greeting own =
        new Greeting(
            version(),
            session.connectionId(),
            nonce,
            capabilities,
            ReplyWriter.status(session, 0),
            server.defaultPlugin().pluginName());
    out.begin().writeBytes(own.payload()).end();
    channel.flush();
    if (proxyGreeting != null) {
      nonce = proxyGreeting.nonce();
      offered = proxyGreeting.capabilities() & ~Capabilities.SSL;
    }
  }

  private String version() {
    // A replica may not have had its catalog when the session was created.
    session.services().globals().follow(session.services().engine());
    return session.variable(Variables.VERSION);
  }

  private Response readResponse() throws PacketChannel.Closed {
    PacketFramer.Packet packet = channel.read(session.variable(Variables.CONNECT_TIMEOUT));
    try {
      channel.writer().sequence(packet.sequence() + 1);
      PacketReader in = packet.reader();
      int capabilities = in.readInt();
      if ((capabilities & Capabilities.PROTOCOL_41) == 0) {
        throw new SqlException(SqlError.HANDSHAKE, "Bad handshake: protocol 4.1 is needed");
      }
      if (!encrypted && packet.isSslRequest()) {
        if (!channel.offersTls()) {
          throw new SqlException(SqlError.HANDSHAKE, "Bad handshake: TLS is not configured");
        }
        channel.startTls();
        encrypted = true;
        return readResponse();
      }
      return parse(in, capabilities & offered);
    } catch (SqlException e) {
      throw e.error() == SqlError.MALFORMED_PACKET
          ? new SqlException(SqlError.HANDSHAKE, "Bad handshake: " + e.getMessage(), e)
          : e;
    } finally {
      packet.payload().release();
    }
  }

  private Response parse(PacketReader in, int capabilities) {
    in.skip(4); // max packet
    clientCollation = Collations.byId(in.readByte());
    in.skip(23); // filler
    applyClientCollation();
    TextCodec codec = TextCodec.of(session.variable(CharsetVariables.CHARACTER_SET_CLIENT));
    String user = in.readNulTerminated(codec);
    byte[] given =
        (capabilities & Capabilities.PLUGIN_AUTH_LENENC) != 0
            ? in.readLengthEncodedBytes()
            : in.readBytes(in.readByte());
    String schema = "";
    if ((capabilities & Capabilities.CONNECT_WITH_DB) != 0 && in.remaining() > 0) {
      schema = in.readNulTerminated(codec);
    }
    String plugin = AuthPlugin.NATIVE.pluginName();
    if ((capabilities & Capabilities.PLUGIN_AUTH) != 0 && in.remaining() > 0) {
      plugin = in.readNulTerminated();
    }
    boolean described = (capabilities & Capabilities.CONNECT_ATTRS) != 0 && in.remaining() > 0;
    return new Response(
        capabilities,
        user,
        withoutTerminator(given),
        schema,
        plugin,
        described ? readAttributes(in) : ConnectionAttributes.NONE,
        compression(in, capabilities));
  }

  private ConnectionAttributes readAttributes(PacketReader in) {
    return AttributeBlock.decode(
        in.readLengthEncodedBytes(),
        TextCodec.of(
            clientCollation == null ? CharacterSet.UTF8MB4 : clientCollation.characterSet()));
  }

  /** As in MySQL, zlib wins if the client allows both. The level of zstd ends the response. */
  private static Compression compression(PacketReader in, int capabilities) {
    if ((capabilities & Compression.Algorithm.ZLIB.capability()) != 0) {
      return Compression.ZLIB;
    }
    if ((capabilities & Compression.Algorithm.ZSTD.capability()) == 0) {
      return null;
    }
    return Compression.zstd(in.readByte());
  }

  /** Has the effect of SET NAMES with the collation that the client logged in with. */
  void applyClientCollation() {
    if (clientCollation == null) {
      return;
    }
    CharacterSet charset = clientCollation.characterSet();
    if (charset.minBytes() > 1) {
      throw SqlError.WRONG_VALUE_FOR_VAR.with(
          CharsetVariables.CHARACTER_SET_CLIENT, charset.sqlName());
    }
    session.variables().set(CharsetVariables.CHARACTER_SET_CLIENT, charset);
    session.variables().set(CharsetVariables.CHARACTER_SET_RESULTS, charset);
    session.variables().set(CharsetVariables.COLLATION_CONNECTION, clientCollation);
  }

  private byte[] switchTo(AuthPlugin plugin) throws PacketChannel.Closed {
    PacketWriter out = channel.writer();
    out.begin().writeByte(0xfe).writeNulTerminated(plugin.pluginName());
    out.writeBytes(nonce).writeByte(0).end();
    return readAnswer();
  }

  private byte[] readAnswer() throws PacketChannel.Closed {
    channel.flush();
    PacketFramer.Packet packet = channel.read(session.variable(Variables.CONNECT_TIMEOUT));
    try {
      channel.writer().sequence(packet.sequence() + 1);
      return withoutTerminator(packet.reader().readRest());
    } finally {
      packet.payload().release();
    }
  }

  /** Some clients terminate an empty authentication response with a zero byte. */
  private static byte[] withoutTerminator(byte[] bytes) {
    return bytes.length == 1 && bytes[0] == 0 ? new byte[0] : bytes;
  }

  /**
   * COM_CHANGE_USER: authenticates another user on an open connection, always with a new challenge.
   */
  String changeUser(PacketReader in, int capabilities) throws PacketChannel.Closed {
    String user = in.readNulTerminated();
    in.skip(in.readByte());
    String schema = in.remaining() > 0 ? in.readNulTerminated() : "";
    if (in.remaining() >= 2) {
      clientCollation = Collations.byId(in.readShort());
    }
    AuthPlugin named = in.remaining() > 0 ? AuthPlugin.named(in.readNulTerminated()) : null;
    ConnectionAttributes attributes =
        in.remaining() > 0 ? readAttributes(in) : session.security().attributes();
    logIn(user, named, null, capabilities);
    session.security().attributes(attributes);
    session.reset();
    applyClientCollation();
    session.database().clear();

    return schema;
  }

  /** Writes what a later COM_CHANGE_USER or COM_RESET_CONNECTION needs of the login. */
  void write(StateWriter out) {
    out.flag(encrypted).constant(clientCollation).bytes(nonce);
  }

  void restore(StateReader in) {
    encrypted = in.flag();
    clientCollation = in.constant(Collation.class);
    if (in.hasMore()) { // release 0.2 sends no nonce
      nonce = in.bytes();
    }
  }

  /** Sends an error instead of the greeting to a client that cannot be served. */
  static void refuse(PacketChannel channel, SqlException reason) {
    PacketWriter out = channel.writer();
    out.sequence(0);
    out.begin().writeByte(0xff).writeShort(reason.code());
    out.writeBytes(
        ("#" + reason.sqlState() + reason.getMessage()).getBytes(StandardCharsets.UTF_8));
    out.end();
    channel.flush();
  }
}
