package io.polarj.verify.sim.rewrite;

import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Rewrites classes by its {@link Rules}. The result has no stack maps, which would need the class
 * hierarchy, so the JVM must run without verification. Not thread-safe.
 */
@NullMarked
public final class Rewriter {
  /** The copy of a class's initializer that sets the fields of one process. */
  public static final String PROCESS_INITIALIZER = "initializeForProcess";

  static final ClassFile CLASS_FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  private final Rules rules;
  private final Map<String, List<Redirect>> redirectsByMethod;
  private final Function<String, Optional<byte[]>> classes;
  private final Map<String, Set<String>> volatileFields = new HashMap<>();

  /** {@code classes} returns the original bytes of a class. */
  Rewriter(Rules rules, Function<String, Optional<byte[]>> classes) {
    this.rules = rules;
    this.classes = classes;
    redirectsByMethod = rules.redirects().stream().collect(Collectors.groupingBy(Redirect::method));
  }

  /** Returns the argument itself if the class needs no change. */
  byte[] rewrite(byte[] bytes) {
    ClassModel type = CLASS_FILES.parse(bytes);
    List<MethodModel> changed =
        type.methods().stream()
            .filter(method -> new MethodRewrite(this, type, method, false).isNeeded())
            .toList();
    String prefix = type.thisClass().asInternalName() + ".";
    boolean hasProcessFields = rules.processFields().stream().anyMatch(f -> f.startsWith(prefix));
    if (changed.isEmpty() && !hasProcessFields) {
      return bytes;
    }
    return CLASS_FILES.transformClass(
        type,
        (builder, element) -> {
          if (element instanceof MethodModel method && changed.contains(method)) {
            rewrite(builder, type, method);
          } else {
            builder.with(element);
          }
          if (hasProcessFields
              && element instanceof MethodModel method
              && method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)) {
            builder.withMethodBody(
                PROCESS_INITIALIZER,
                ConstantDescs.MTD_void,
                ACC_PUBLIC | ACC_STATIC,
                code ->
                    code.transform(
                        method.code().orElseThrow(), new MethodRewrite(this, type, method, true)));
          }
        });
  }

  private void rewrite(ClassBuilder builder, ClassModel type, MethodModel method) {
    builder.transformMethod(
        method,
        (out, element) -> {
          switch (element) {
            case AccessFlags flags -> out.withFlags(flags.flagsMask() & ~ACC_SYNCHRONIZED);
            case CodeModel code ->
                out.transformCode(code, new MethodRewrite(this, type, method, false));
            default -> out.with(element);
          }
        });
  }

  Optional<Redirect> redirect(String caller, String owner, String method) {
    for (Redirect redirect : redirectsByMethod.getOrDefault(method, List.of())) {
      if (redirect.owner().equals(owner)
          && caller.startsWith(redirect.callers())
          && !caller.equals(redirect.targetClass())) {
        return Optional.of(redirect);
      }
    }
    return Optional.empty();
  }

  boolean isProcessField(String owner, String field) {
    return owner.startsWith("io/polarj/") && rules.processFields().contains(owner + "." + field);
  }

  boolean isVolatile(String owner, String field) {
    return owner.startsWith("io/polarj/")
        && volatileFields.computeIfAbsent(owner, this::findVolatileFields).contains(field);
  }

  private Set<String> findVolatileFields(String owner) {
    return classes.apply(owner).stream()
        .flatMap(bytes -> CLASS_FILES.parse(bytes).fields().stream())
        .filter(field -> field.flags().has(AccessFlag.VOLATILE))
        .map(field -> field.fieldName().stringValue())
        .collect(Collectors.toSet());
  }
}
