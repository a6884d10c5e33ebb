package io.polarj.verify.sim.rewrite;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;

import io.polarj.platform.sim.mutation.Mutator;
import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.hooks.OperatingSystem;
import io.polarj.verify.sim.hooks.ThreadHooks;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The rewritten classes of {@code java.base}, with the hooks that they call. */
@NullMarked
public final class JdkPatch {
  private static final Pattern REWRITTEN =
      Pattern.compile(
          "(java/lang/Thread[^/]*|java/util/(concurrent/.*|[^/]*)|java/time/Clock[^/]*"
              + "|java/security/SecureRandom|jdk/internal/util/random/.*|sun/nio/ch/Net)\\.class");

  /** The collector's timing would decide what these return. */
  private static final List<String> MADE_STRONG =
      List.of("java/lang/ref/WeakReference.class", "java/lang/ref/SoftReference.class");

  private JdkPatch() {}

  /** Fills the directory, and returns the options of a JVM that uses it. */
  public static List<String> write(Path directory) throws IOException {
    Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
    Rewriter rewriter = new Rewriter(Rules.SYSTEM, _ -> Optional.empty());
    try (Stream<Path> files = Files.walk(base)) {
      for (Path file : files.toList()) {
        String name = base.relativize(file).toString();
        if (MADE_STRONG.contains(name)) {
          store(directory.resolve(name), keepReferent(Files.readAllBytes(file)));
        } else if (name.equals("java/lang/Class.class")) {
          store(directory.resolve(name), hashByName(Files.readAllBytes(file)));
        } else if (REWRITTEN.matcher(name).matches()) {
          byte[] original = Files.readAllBytes(file);
          byte[] rewritten = rewriter.rewrite(original);
          if (rewritten != original) {
            store(directory.resolve(name), rewritten);
          }
        }
      }
    }
    for (Class<?> hook : List.of(Hooks.class, ThreadHooks.class, OperatingSystem.class)) {
      String name = Redirect.nameOf(hook);
      store(directory.resolve(name + ".class"), Mutator.original(name).orElseThrow());
    }
    return List.of(
        "--patch-module=java.base=" + directory.toAbsolutePath(),
        "--add-exports=java.base/" + Hooks.class.getPackageName() + "=ALL-UNNAMED",
        "--add-opens=java.base/java.lang=ALL-UNNAMED",
        "--add-opens=java.base/jdk.internal.vm=ALL-UNNAMED",
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-BytecodeVerificationRemote",
        // All identity hashes are 1, so the order of a hash table depends only on its history.
        "-XX:+UnlockExperimentalVMOptions",
        "-XX:hashCode=2");
  }

  private static void store(Path file, byte[] bytes) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  /** With equal hashes for all classes, the JDK would spend half a run looking up method types. */
  private static byte[] hashByName(byte[] bytes) {
    ClassDesc hooks = ClassDesc.of(Hooks.class.getName());
    return Rewriter.CLASS_FILES.transformClass(
        Rewriter.CLASS_FILES.parse(bytes),
        ClassTransform.endHandler(builder ->
            builder.withMethodBody(
                "hashCode",
                MethodTypeDesc.of(CD_int),
                ClassFile.ACC_PUBLIC,
                code ->
                    code.aload(0)
                        .invokestatic(hooks, "hash", MethodTypeDesc.of(CD_int, CD_Class))
                        .ireturn())));
  }

  /** Makes each constructor also store its first argument in an ordinary field. */
  private static byte[] keepReferent(byte[] bytes) {
    ClassModel type = Rewriter.CLASS_FILES.parse(bytes);
    return Rewriter.CLASS_FILES.transformClass(
        type,
        ClassTransform.transformingMethodBodies(
                method -> method.methodName().equalsString(ConstantDescs.INIT_NAME),
                (code, element) -> {
                  if (element instanceof ReturnInstruction) {
                    code.aload(0).aload(1).putfield(type.thisClass().asSymbol(), "kept", CD_Object);
                  }
                  code.with(element);
                })
            .andThen(
                ClassTransform.endHandler(
                    builder -> builder.withField("kept", CD_Object, ClassFile.ACC_PRIVATE))));
  }
}
