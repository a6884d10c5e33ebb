package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The system variables that act on a login. Release 0.5 accepts only their defaults. */
@NullMarked
public final class LoginVariables {
  public static final SystemVariable<String> INIT_CONNECT =
      implemented("init_connect", GLOBAL, VariableTypes.TEXT, "");
  public static final SystemVariable<Long> DEFAULT_PASSWORD_LIFETIME =
      implemented("default_password_lifetime", GLOBAL, VariableTypes.integer(0, 65_535), 0L);

  public static final List<SystemVariable<?>> ALL =
      List.of(INIT_CONNECT, DEFAULT_PASSWORD_LIFETIME);

  private LoginVariables() {}
}
