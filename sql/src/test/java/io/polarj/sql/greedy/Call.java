package io.polarj.sql.greedy;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** A call with huge arguments, in any size. */
@NullMarked
public final class Call {
  final Form form;
  final List<Argument> arguments;

  Call(Form form, List<Argument> arguments) {
    this.form = form;
    this.arguments = List.copyOf(arguments);
  }

  /** A user variable that the call reads. */
  public record Variable(String name, Argument argument, int size) {
    public String assignment() {
      return "SET " + name + " = " + Objects.requireNonNull(argument.value()).apply(size);
    }
  }

  public List<Variable> variables(int size) {
    return arguments.stream()
        .filter(argument -> argument.value() != null)
        .map(argument -> new Variable(argument.variable(size), argument, size))
        .distinct()
        .toList();
  }

  public String sql(int size) {
    return form.statement(arguments.stream().map(argument -> argument.sql(size)).toList(), size);
  }
}
