package io.polarj.verify.sim.rewrite;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;

import io.polarj.platform.sim.mutation.Changes;
import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.hooks.ThreadHooks;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The new code of one method. */
@NullMarked
final class MethodRewrite implements CodeTransform {
  private static final ClassDesc HOOKS = ClassDesc.of(Hooks.class.getName());
  private static final String THREAD_HOOKS = Redirect.nameOf(ThreadHooks.class);
  private static final MethodTypeDesc ON_OBJECT = MethodTypeDesc.of(CD_void, CD_Object);

  private final Rewriter rewriter;
  private final ClassModel type;
  private final MethodModel method;
  private final String className;
  private final boolean initializesProcess;
  private final boolean isSynchronized;
  private final boolean preemptible;
  private @Nullable Label body;

  /** {@code initializesProcess} makes a {@link Rewriter#PROCESS_INITIALIZER} of the method. */
  MethodRewrite(
      Rewriter rewriter, ClassModel type, MethodModel method, boolean initializesProcess) {
    this.rewriter = rewriter;
    this.type = type;
    this.method = method;
    this.initializesProcess = initializesProcess;
    className = type.thisClass().asInternalName();
    isSynchronized = method.flags().has(AccessFlag.SYNCHRONIZED);
    preemptible =
        className.startsWith("io/polarj/") && !className.matches("io/polarj/(testbed|verify)/.*");
  }

  boolean isNeeded() {
    return method
        .code()
        .filter(code -> isSynchronized || code.elementStream().anyMatch(this::affects))
        .isPresent();
  }

  private boolean affects(CodeElement element) {
    return isPreemptionPoint(element)
        || switch (element) {
          case MonitorInstruction _ -> true;
          case InvokeInstruction call -> redirect(call).isPresent();
          case InvokeDynamicInstruction site -> !redirectedArguments(site).isEmpty();
          case FieldInstruction field -> isProcessField(field);
          default -> false;
        };
  }

  private boolean isPreemptionPoint(CodeElement element) {
    return preemptible
        && switch (element) {
          case MonitorInstruction monitor -> monitor.opcode() == Opcode.MONITORENTER;
          case FieldInstruction field ->
              rewriter.isVolatile(field.owner().asInternalName(), field.name().stringValue());
          case InvokeInstruction call ->
              call.owner().asInternalName().startsWith("java/util/concurrent/")
                  || call.owner().asInternalName().equals("java/lang/invoke/VarHandle");
          default -> false;
        };
  }

  @Override
  public void atStart(CodeBuilder code) {
    if (isSynchronized) {
      if (preemptible) {
        preemptionPoint(code);
      }
      ownMonitor(code, "enter");
      body = code.newBoundLabel();
    }
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (isPreemptionPoint(element)) {
      preemptionPoint(code);
    }
    switch (element) {
      case MonitorInstruction monitor ->
          code.invokestatic(
              HOOKS, monitor.opcode() == Opcode.MONITORENTER ? "enter" : "exit", ON_OBJECT);
      case ReturnInstruction exit when isSynchronized -> ownMonitor(code, "exit").with(exit);
      case InvokeInstruction call ->
          redirect(call).ifPresentOrElse(to -> redirect(code, call, to), () -> code.with(call));
      case InvokeDynamicInstruction site -> methodReference(code, site);
      case FieldInstruction field -> access(code, field);
      default -> code.with(element);
    }
  }

  @Override
  public void atEnd(CodeBuilder code) {
    if (isSynchronized) {
      Label handler = code.newBoundLabel();
      ownMonitor(code, "exit").athrow();
      code.exceptionCatchAll(Objects.requireNonNull(body), handler, handler);
    }
  }

  private static void preemptionPoint(CodeBuilder code) {
    code.invokestatic(HOOKS, "preemptionPoint", MethodTypeDesc.of(CD_void));
  }

  private CodeBuilder ownMonitor(CodeBuilder code, String hook) {
    if (method.flags().has(AccessFlag.STATIC)) {
      code.ldc(type.thisClass());
    } else {
      code.aload(0);
    }
    return code.invokestatic(HOOKS, hook, ON_OBJECT);
  }

  private Optional<Redirect> redirect(InvokeInstruction call) {
    return rewriter.redirect(className, call.owner().asInternalName(), call.name().stringValue());
  }

  private static void redirect(CodeBuilder code, InvokeInstruction call, Redirect to) {
    MethodTypeDesc signature =
        call.opcode() == Opcode.INVOKESTATIC
            ? call.typeSymbol()
            : call.typeSymbol().insertParameterTypes(0, receiver(to));
    if (to.targetClass().isEmpty()) {
      Changes.constant(code, call, 0);
      return;
    }
    ClassDesc target = ClassDesc.ofInternalName(to.targetClass());
    if (to.targetClass().equals(THREAD_HOOKS)) {
      code.invokestatic(HOOKS, "active", MethodTypeDesc.of(CD_boolean))
          .ifThenElse(
              simulated -> simulated.invokestatic(target, to.targetMethod(), signature),
              real -> real.with(call));
    } else {
      code.invokestatic(target, to.targetMethod(), signature);
    }
  }

  /** Source code cannot name the JDK's internal classes. */
  private static ClassDesc receiver(Redirect to) {
    return to.owner().startsWith("jdk/") ? CD_Object : ClassDesc.ofInternalName(to.owner());
  }

  private void methodReference(CodeBuilder code, InvokeDynamicInstruction site) {
    List<ConstantDesc> arguments = redirectedArguments(site);
    if (arguments.isEmpty()) {
      code.with(site);
      return;
    }
    // A static target needs the exact type of a bound receiver, as in this::wait.
    MethodTypeDesc captured = site.typeSymbol();
    if (captured.parameterCount() > 0 && arguments.get(1) instanceof MethodHandleDesc target) {
      captured = captured.changeParameterType(0, target.invocationType().parameterType(0));
    }
    code.invokedynamic(
        DynamicCallSiteDesc.of(
            site.bootstrapMethod(),
            site.name().stringValue(),
            captured,
            arguments.toArray(ConstantDesc[]::new)));
  }

  /** Empty unless the site refers to a redirected method. */
  private List<ConstantDesc> redirectedArguments(InvokeDynamicInstruction site) {
    List<ConstantDesc> original = site.bootstrapArgs();
    List<ConstantDesc> redirected = original.stream().map(this::redirected).toList();
    return redirected.equals(original) ? List.of() : redirected;
  }

  private ConstantDesc redirected(ConstantDesc argument) {
    if (!(argument instanceof DirectMethodHandleDesc handle)) {
      return argument;
    }
    String owner = handle.owner().descriptorString();
    return rewriter
        .redirect(className, owner.substring(1, owner.length() - 1), handle.methodName())
        .<ConstantDesc>map(to ->
            MethodHandleDesc.ofMethod(
                DirectMethodHandleDesc.Kind.STATIC,
                ClassDesc.ofInternalName(to.targetClass()),
                to.targetMethod(),
                handle.invocationType()))
        .orElse(argument);
  }

  private boolean isProcessField(FieldInstruction field) {
    return rewriter.isProcessField(field.owner().asInternalName(), field.name().stringValue());
  }

  private void access(CodeBuilder code, FieldInstruction field) {
    if (field.opcode() == Opcode.GETSTATIC && isProcessField(field)) {
      code.ldc(field.owner())
          .ldc(field.name().stringValue())
          .invokestatic(HOOKS, "staticField", MethodTypeDesc.of(CD_Object, CD_Class, CD_String))
          .checkcast(field.typeSymbol());
    } else if (field.opcode() != Opcode.PUTSTATIC || !initializesProcess) {
      code.with(field);
    } else if (isProcessField(field)) {
      code.ldc(field.owner())
          .ldc(field.name().stringValue())
          .invokestatic(
              HOOKS, "setStaticField", MethodTypeDesc.of(CD_void, CD_Object, CD_Class, CD_String));
    } else {
      Changes.constant(code, field, 0);
    }
  }
}
