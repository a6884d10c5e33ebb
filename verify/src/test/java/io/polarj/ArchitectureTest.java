package io.polarj;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.sql.context.Store;
import io.polarj.sql.session.SessionTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the architecture on the compiled production classes of all modules: allowed module
 * dependencies, no package cycles, only the loop's clock and seeded randomness in sans-I/O code,
 * and libraries confined to their packages. Add new modules and packages to the tables below.
 */
@Tag("slow")
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.polarj");

  /** The modules that each module may depend on, from the lowest layer up. */
  private static final Map<String, List<String>> MODULES = new LinkedHashMap<>();

  static {
    MODULES.put("platform", List.of());
    MODULES.put("reference", List.of("platform"));
    MODULES.put("storage", List.of("platform"));
    MODULES.put("logstore", List.of("platform"));
    MODULES.put("polarctrl", List.of("storage", "platform"));
    MODULES.put("pfs", List.of("polarctrl", "storage", "platform"));
    MODULES.put("engine", List.of("pfs", "polarctrl", "logstore", "storage", "platform"));
    MODULES.put("replication", List.of("engine", "pfs", "polarctrl", "storage", "platform"));
    MODULES.put("backup", List.of("engine", "pfs", "platform"));
    MODULES.put("sql", List.of("replication", "engine", "pfs", "polarctrl", "storage", "platform"));
    MODULES.put("binlog", List.of("sql", "engine", "platform"));
    MODULES.put("proxy", List.of("sql", "polarctrl", "platform"));
    MODULES.put(
        "server",
        List.of(
            "proxy",
            "binlog",
            "sql",
            "backup",
            "replication",
            "engine",
            "pfs",
            "polarctrl",
            "logstore",
            "storage",
            "platform"));
    // The package of verify-storage is part of verify's.
    for (String module : List.of("testbed", "bench", "verify")) {
      MODULES.put(module, List.copyOf(MODULES.keySet()));
    }
  }

  /** From the lowest layer up. A package and its subpackages may use only earlier layers. */
  private static final String ENGINE_LAYERS =
      """
      schema error api background page redo buffer mtr space recovery replay storage logservice
      kernel codec temporary btree clock lsm changebuffer lock trx reclaim dictionary binlog
      history column table partition statistics alter check instance
      """;

  private static final String SQL_LAYERS =
      """
      error value memory lex metadata parse audit context spill expr bind operator batch plan session
      catalog exec dispatch protocol scheduler
      """;

  /**
   * Packages that are entirely sans-I/O: driven by one event loop, with injected time and
   * randomness.
   */
  private static final String[] SANS_IO_PACKAGES = {
    "io.polarj.storage..",
    "io.polarj.logstore..",
    "io.polarj.polarctrl.state..",
    "io.polarj.polarctrl.store..",
    "io.polarj.polarctrl.instance..",
    "io.polarj.polarctrl.protocol..",
    "io.polarj.polarctrl.topology..",
    "io.polarj.proxy.routing..",
    "io.polarj.replication.protocol..",
    "io.polarj.replication.shipping.."
  };

  /** Sans-I/O classes that share a package with the threads that drive them. */
  private static final Set<String> SANS_IO_CLASSES =
      Set.of(
          "io.polarj.pfs.polarswitch.SwitchCore",
          "io.polarj.pfs.polarswitch.RouteTable",
          "io.polarj.pfs.polarswitch.ring.RingClient",
          "io.polarj.pfs.polarswitch.ring.ServedClient",
          "io.polarj.replication.failover.NodeAgent",
          "io.polarj.replication.primary.Announcer",
          "io.polarj.replication.replica.ReplicaLink");

  private static final DescribedPredicate<JavaClass> SANS_IO =
      JavaClass.Predicates.resideInAnyPackage(SANS_IO_PACKAGES)
          .or(
              DescribedPredicate.describe(
                  "are sans-I/O classes",
                  type -> SANS_IO_CLASSES.contains(outermost(type).getName())))
          .as("sans-I/O code");

  private static JavaClass outermost(JavaClass type) {
    JavaClass at = type;
    while (at.getEnclosingClass().isPresent()) {
      at = at.getEnclosingClass().get();
    }
    return at;
  }

  private static String everythingIn(String module) {
    return "io.polarj." + module + "..";
  }

  @Test
  void everyModuleIsImportedAndListed() {
    // A rule would pass vacuously if its classes were not imported.
    for (String module : MODULES.keySet()) {
      assertThat(CLASSES.stream().filter(type -> in(type, module)).count())
          .as("classes of module %s", module)
          .isPositive();
    }
    for (String sansIo : SANS_IO_CLASSES) {
      assertThat(CLASSES.contain(sansIo)).as("class %s", sansIo).isTrue();
    }
    assertThat(
            CLASSES.stream()
                .filter(type -> !type.getPackageName().equals("io.polarj")) // these tests
                .filter(type -> MODULES.keySet().stream().noneMatch(module -> in(type, module))))
        .as("classes of no known module")
        .isEmpty();
  }

  private static boolean in(JavaClass type, String module) {
    String all = "io.polarj." + module;
    return type.getPackageName().equals(all) || type.getPackageName().startsWith(all + ".");
  }

  @Test
  void modulesUseOnlyModulesBelowThem() {
    MODULES.forEach((module, allowed) -> {
      List<String> forbidden = new ArrayList<>();
      for (String other : MODULES.keySet()) {
        if (!other.equals(module) && !allowed.contains(other)) {
          forbidden.add(everythingIn(other));
        }
      }
      if (!forbidden.isEmpty()) {
        noClasses()
            .that()
            .resideInAPackage(everythingIn(module))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(forbidden.toArray(String[]::new))
            .allowEmptyShould(true)
            .check(CLASSES);
      }
    });
  }

  @Test
  void productionCodeNeverUsesTheSimulatedPlatform() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.polarj.verify.storage..",
            "io.polarj.platform.sim..",
            "io.polarj.bench..",
            "io.polarj.verify.sim..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.polarj.platform.sim..")
        .check(CLASSES);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.polarj.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void layersUseOnlyLowerLayers() {
    checkLayers("engine", ENGINE_LAYERS);
    checkLayers("sql", SQL_LAYERS);
  }

  private static void checkLayers(String module, String names) {
    List<String> layers = List.of(names.split("\\s+", 0));
    ToIntFunction<JavaClass> layer = type -> layers.indexOf(type.getName().split("\\.", -1)[3]);
    for (JavaClass type : CLASSES) {
      if (in(type, module) && !type.getSimpleName().equals("package-info")) {
        int own = layer.applyAsInt(type);
        assertThat(own).as("layer of %s", type).isNotNegative();
        assertThat(type.getDirectDependenciesFromSelf())
            .noneMatch(use ->
                in(use.getTargetClass(), module) && layer.applyAsInt(use.getTargetClass()) > own);
      }
    }
  }

  @Test
  void nettyEventLoopsCloseTheirChannelsAtShutdown() {
    noClasses()
        .that()
        .doNotHaveSimpleName("IoLoops")
        .should()
        .dependOnClassesThat()
        .haveSimpleName("MultiThreadIoEventLoopGroup")
        .check(CLASSES);
  }

  @Test
  void kernelsAreUsedOnlyInTheEngine() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.polarj.engine..", "io.polarj.bench.jmh..")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io\\.polarj\\.engine\\..*Kernel")
        .orShould()
        .callMethodWhere(calls("io\\.polarj\\.engine\\..*", "kernel"))
        .check(CLASSES);
  }

  @Test
  void replicationAndBackupDoNotUseThePrimaryEngine() {
    noClasses()
        .that()
        .resideInAnyPackage(everythingIn("replication"), everythingIn("backup"))
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io\\.polarj\\.engine\\..*\\.(PrimaryEngine|PrimaryDdl|RedoLog)")
        .check(CLASSES);
  }

  @Test
  void sansIoCodeHasNoThreadsAndNoLocks() {
    noClasses()
        .that(SANS_IO)
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.lang\\.Thread(\\$.*|Local|Group)?"
                + "|java\\.util\\.concurrent\\.locks\\..*"
                + "|java\\.util\\.concurrent\\.(Executor.*|ScheduledExecutor.*|ForkJoin.*|"
                + "ThreadPool.*|CountDownLatch|CyclicBarrier|Phaser|Semaphore|Exchanger|"
                + ".*BlockingQueue|.*TransferQueue)"
                + "|java\\.util\\.Timer")
        .check(CLASSES);
    noMethods()
        .that()
        .areDeclaredInClassesThat(SANS_IO)
        .should()
        .haveModifier(JavaModifier.SYNCHRONIZED)
        .check(CLASSES);
  }

  @Test
  void sansIoCodeUsesNoSystemClockOrRandomness() {
    noClasses()
        .that(SANS_IO)
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.util\\.Random|java\\.util\\.SplittableRandom|java\\.security\\.SecureRandom"
                + "|java\\.util\\.concurrent\\.ThreadLocalRandom|java\\.util\\.random\\..*"
                + "|java\\.time\\.Clock")
        .check(CLASSES);
    noClasses()
        .that(SANS_IO)
        .should()
        .callMethodWhere(
            calls("java.lang.System", "nanoTime|currentTimeMillis")
                .or(calls("java\\.time\\..*", "now"))
                .or(calls("java.util.UUID", "randomUUID"))
                .or(calls("java.lang.(Strict)?Math", "random")))
        .check(CLASSES);
  }

  private static DescribedPredicate<JavaMethodCall> calls(String owners, String methods) {
    return accesses(owners + "." + methods, "(" + owners + ")\\.(" + methods + ")").forSubtype();
  }

  /** Matches each distinct {@code OWNER.MEMBER} once, because most have many accesses. */
  private static DescribedPredicate<JavaAccess<?>> accesses(String description, String members) {
    Predicate<String> matches = Pattern.compile(members).asMatchPredicate();
    Map<String, Boolean> known = new HashMap<>();
    return DescribedPredicate.describe(
        description,
        access ->
            known.computeIfAbsent(
                access.getTargetOwner().getName() + "." + access.getName(), matches::test));
  }

  @Test
  void noEngineInheritsAReleasedDefaultOfAGuard() {
    assertThat(
            CLASSES.get(TableStore.class).getAllSubclasses().stream()
                .filter(type -> !type.isInterface())
                .flatMap(type -> Stream.of(type.reflect().getMethods()))
                .filter(method -> method.getName().matches("runDdl|block.*|awaitLatestCommit"))
                .map(method -> method.getDeclaringClass().getSimpleName()))
        .isNotEmpty()
        .doesNotContain("Engine", "TableStore");
  }

  @Test
  void noGuardHasAnEmptyDefault() {
    assertThat(
            CLASSES.stream()
                .filter(type -> type.isInterface() && (in(type, "sql") || in(type, "proxy")))
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.getName().matches("(require|check|admit|verify).*"))
                .filter(method -> !method.getModifiers().contains(JavaModifier.ABSTRACT))
                .filter(method -> method.getCallsFromSelf().isEmpty()))
        .isEmpty();
  }

  @Test
  void onlyStoreTellsTemporaryTablesFromPermanentOnes() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.polarj.engine..")
        .and()
        .doNotBelongToAnyOf(Store.class)
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "TableDef.temporary",
                access ->
                    access.getTargetOwner().isEquivalentTo(TableDef.class)
                        && access.getName().equals("temporary")))
        .check(CLASSES);
    // These two work with a table that their own statement has created.
    noClasses()
        .that()
        .haveNameNotMatching(".*\\.(CatalogTables|GrantTableWrites)")
        .and()
        .doNotBelongToAnyOf(SessionTables.class, TemporaryTables.class)
        .should()
        .callMethod(TemporaryTables.class, "table", String.class, String.class)
        .check(CLASSES);
  }

  @Test
  void nettyIsUsedOnlyInNetworkPackages() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.polarj.platform.net..",
            "io.polarj.sql.protocol..",
            "io.polarj.proxy..",
            "io.polarj.server..",
            "io.polarj.verify.sim..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.netty..")
        .check(CLASSES);
  }

  @Test
  void rdmaLibraryIsUsedByOneClassOnly() {
    noClasses()
        .that()
        .haveNameNotMatching("io\\.polarj\\.platform\\.net\\.rdma\\.DisniVerbs(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.ibm.disni..")
        .check(CLASSES);
  }

  @Test
  void calciteIsUsedOnlyInSql() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.polarj.sql..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.calcite..")
        .check(CLASSES);
  }

  @Test
  void nativeCallsAreMadeOnlyInPlatform() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.polarj.platform..")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.lang\\.foreign\\.(Linker(\\$.*)?|SymbolLookup|FunctionDescriptor)"
                + "|sun\\.misc\\.Unsafe|jdk\\.internal\\..*")
        .check(CLASSES);
  }

  /** The wall clock steps, so each reader needs a reason why that cannot shorten anything (T6). */
  @Test
  void onlyListedClassesReadTheWallClock() {
    String readers =
        String.join(
            "|",
            // The clocks themselves. Retentions and times from users go through the second.
            "Clock|SystemClock|DatabaseClock",
            // Times that are only shown, stored for display, or returned by SQL functions.
            "RowLockHolder|Wait|WaitForGraph|EventRecord|TransactionCopy|StatisticsStore",
            "PolarFilePath|Operations|RemoteVolume|VolumeMetadata|VolumeAccess|RedoShipper",
            "Operator|DivergentReplicas|MovePlanner|Mover|ReplicaRebuild|Recovery",
            "BinlogConnection|FollowerProgress|Actions|Recorder|SessionRoutes|RuleRoutes|NodeSnapshot|SqlFront",
            "PoolRecorder|WatchedInstance",
            "AuditLog|LockViews|SessionViews|StrandedWriter|FlashbackStatement|InnodbStatus",
            "LockStatements|MiscellaneousFunctions|TemporalFunctions|MeasuredStatements|ClientInfo",
            "CurrentStatement|SessionDdl|SessionServices|NodeStatistics|ReportedStatus",
            // Identifiers that need only differ from those of an earlier run.
            "ControlPlane|DatabaseNode|ProxyRole|LogMemberRole|PolarSwitchRole|StagedFile",
            // Dates that other systems define: certificates, and HTTP's Retry-After.
            "ClusterTrust|CertificateBuilder|CertsCommand|GeneratedCertificate|NodeReport|S3Failure",
            // Schedules and hourly limits, which follow the clock and remove no data.
            "EventScheduler|EventRun|BackupScheduler|StatisticsRefresher|AccountUsage|StatementQuota",
            // The expiry of passwords, which follows the calendar as in MySQL.
            "AccountChanges|Handshake",
            // A hint that something else confirms, or that only limits a wait.
            "RepositoryLock|SnapshotBackup|BackupCommand|ReplicaWindow|WebConsole");
    noClasses()
        .that()
        .resideOutsideOfPackages(
            everythingIn("testbed"), everythingIn("bench"), everythingIn("verify"))
        .and()
        .haveNameNotMatching(named(readers))
        .should()
        .accessTargetWhere(
            accesses(
                "the wall clock",
                "java\\.lang\\.System\\.currentTimeMillis|java\\.time\\..*\\.(now|system.*(UTC|Zone))"
                    + "|java\\.time\\.(Clock|InstantSource)\\.system|java\\.util\\.Calendar\\.getInstance"
                    + "|java\\.(nio\\.file\\.Files\\.getLastModifiedTime|io\\.File\\.lastModified)"
                    + "|io\\.polarj\\.platform\\.clock\\.(System)?Clock\\.wall.*"))
        .because("ages come from DatabaseClock or ClockHistory, and deadlines from nanoTime")
        .check(CLASSES);
  }

  /** All instances run as one Unix user, so each way from SQL to the host needs a limit (I4). */
  @Test
  void onlyListedClassesLetSqlReachTheHost() {
    String allowed =
        String.join(
            "|",
            // Below secure_file_priv.
            "ServerFiles|StagedFile",
            // In places that only the settings choose.
            "AuditFiles|SlowQueryLog",
            // With a password that the statement gives, and without files if the server is
            // confined.
            "BinlogConnection|SourceTls");
    noClasses()
        .that()
        .resideInAnyPackage(everythingIn("sql"), everythingIn("binlog"))
        .and()
        .haveNameNotMatching(named(allowed))
        .should()
        .accessTargetWhere(
            accesses(
                "files, programs, connections or the environment",
                ".*\\.(Files|PrivateFiles|ProcessBuilder|URL|HttpClient|DriverManager)\\..*"
                    + "|java\\.io\\.(RandomAccess)?File\\w*\\.<init>|java\\.net\\.Socket\\.<init>"
                    + "|java\\.nio\\..*Channel\\.open|java\\.lang\\.(Runtime\\.exec|System\\.getenv)"))
        .check(CLASSES);
  }

  /**
   * Clients drive these modules, so any of their files could fill the disks of all instances (S12).
   */
  @Test
  void everyWriterOfLocalFilesClaimsItsSpace() {
    var opens =
        accesses(
            "a way to open a file",
            "java\\.nio\\.file\\.Files\\.(write.*|copy|new(OutputStream|BufferedWriter|ByteChannel))"
                + "|java\\.nio\\..*FileChannel\\.open|java\\.io\\.(RandomAccessFile|FileOutputStream|FileWriter)\\.<init>");
    assertThat(
            CLASSES.stream()
                .filter(type ->
                    Stream.of(
                            "sql",
                            "binlog",
                            "proxy",
                            "engine",
                            "replication",
                            "backup",
                            "platform.spill")
                        .anyMatch(module -> in(type, module)))
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(opens)))
        .isNotEmpty()
        .allMatch(type ->
            type.getMethodCallsFromSelf().stream().anyMatch(calls(".*\\.LocalSpace", "claim.*")));
  }

  @Test
  void everyListenerPausesAfterAFailedAccept() {
    noClasses()
        .that()
        .haveNameNotMatching(named("Listeners|HttpListeners"))
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io\\.netty\\..*\\.\\w+Server\\w*Channel")
        .orShould()
        .callMethodWhere(calls("com\\.sun\\.net\\.httpserver\\.Https?Server", "create"))
        .check(CLASSES);
    var accepts = calls("java\\..*Server\\w*Socket\\w*", "accept");
    assertThat(
            CLASSES.stream()
                .filter(type -> type.getMethodCallsFromSelf().stream().anyMatch(accepts)))
        .isNotEmpty()
        .allMatch(type ->
            type.getMethodCallsFromSelf().stream()
                .anyMatch(calls(".*\\.ConnectionFailures", "reportAndPause")));
  }

  @Test
  void periodicTasksCannotEndSilently() {
    noClasses()
        .that()
        .haveNameNotMatching(
            ".*\\.(PeriodicTask|Repeat|Alternation)") // The last two tell their callers.
        .should()
        .callMethodWhere(calls(".*", "scheduleWithFixedDelay|scheduleAtFixedRate"))
        .check(CLASSES);
  }

  @Test
  void onlyTheReadersOfATopologyKnowItsKind() {
    JavaClasses server =
        CLASSES.that(JavaClass.Predicates.resideInAPackage(everythingIn("server")));
    String kinds = "OneHost|SeveralHosts|OneHostPlan|MultiHostPlan";
    String reason = "a difference between one host and several is a method of Hosts or HostPlan";
    classes()
        .that()
        .haveNameMatching(named(kinds))
        .should()
        .bePackagePrivate()
        .andShould()
        .onlyHaveDependentClassesThat()
        .haveNameMatching(named(kinds + "|ClusterIdentity|TopologyFile|TopologySource"))
        .because(reason)
        .check(server);
    noClasses()
        .that()
        .haveNameNotMatching(named("Settings|TopologySource|UpCommand|ContainerCommand"))
        .should()
        .callMethod(ClusterIdentity.class, "hostName", Path.class)
        .because(reason)
        .check(server);
    methods()
        .that()
        .areDeclaredInClassesThat()
        .haveNameMatching(named("Hosts|HostPlan|ClusterIdentity"))
        .and()
        .haveRawReturnType(boolean.class)
        .should()
        .haveNameMatching("equals|usesLog|runs|owns|awaits")
        .because(reason)
        .check(server);
  }

  private static String named(String simpleNames) {
    return ".*\\.(" + simpleNames + ")(\\$.*)?";
  }
}
