package io.polarj.sql.greedy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Finds calls that a function accepts, without knowing its parameters. Like a fuzzer, it varies the
 * arguments that this function or the previous ones have accepted. Not thread-safe.
 */
@NullMarked
public final class CallGenerator {
  /** The tables that the calls read. */
  public static final List<String> SCHEMA = Form.SCHEMA;

  /** Most attempts fail, so they use arguments of this size. */
  public static final int TRIAL_SIZE = 256;

  static final List<Form> FORMS = Form.all();

  private static final List<Argument.Family> FAMILIES = List.of(Argument.Family.values());
  private static final int REMEMBERED = 24;

  /** A function that accepts little gets up to this many times as many attempts. */
  private static final int PATIENCE = 30;

  private final Random random;
  private final List<List<Argument>> remembered = new ArrayList<>();

  public CallGenerator(long seed) {
    random = new Random(seed);
  }

  /** What a call has returned in the {@link #TRIAL_SIZE}. */
  public enum Answer {
    ERROR,
    NULL,
    VALUE
  }

  /** Returns a call that has a value, and at least one argument in a variable. */
  public Call ofAnyFunction(Function<Call, Answer> trial) {
    List<Call> found = List.of();
    while (found.isEmpty()) {
      found =
          of(
              pick(FORMS),
              1,
              call -> call.variables(TRIAL_SIZE).isEmpty() ? Answer.ERROR : trial.apply(call));
    }
    return found.getFirst();
  }

  /** Returns up to that many calls that have a value. */
  List<Call> of(Form form, int wanted, Function<Call, Answer> trial) {
    List<Call> accepted = new ArrayList<>();
    List<Call> nulls = new ArrayList<>();
    Set<List<Argument>> tried = new HashSet<>();
    int attempts = 0;
    while (attempts < PATIENCE * wanted && accepted.size() < wanted) {
      Argument.Family family = FAMILIES.get(attempts++ % FAMILIES.size());
      List<Call> models = accepted.isEmpty() && random.nextBoolean() ? nulls : accepted;
      Call call = new Call(form, next(form, family, models));
      Answer answer = tried.add(call.arguments) ? trial.apply(call) : Answer.ERROR;
      if (answer != Answer.ERROR) {
        (answer == Answer.VALUE ? accepted : nulls).add(call);
      }
    }
    // A function that accepts anything tells nothing about its neighbours.
    if (attempts > 2 * accepted.size()) {
      accepted.stream().limit(REMEMBERED / 4).forEach(call -> remembered.add(call.arguments));
      remembered.subList(0, Math.max(0, remembered.size() - REMEMBERED)).clear();
    }
    return accepted;
  }

  private List<Argument> next(Form form, Argument.Family fresh, List<Call> models) {
    int count = form.minArguments();
    while (count < form.maxArguments() && random.nextInt(3) == 0) {
      count++;
    }
    List<Argument> arguments = new ArrayList<>();
    boolean varies = !models.isEmpty() && random.nextInt(3) > 0;
    if (varies) {
      arguments.addAll(pick(models).arguments);
      count = random.nextInt(4) == 0 ? count : arguments.size();
    } else if (!remembered.isEmpty() && random.nextInt(3) == 0) {
      arguments.addAll(pick(remembered));
    }
    arguments.subList(Math.min(count, arguments.size()), arguments.size()).clear();
    Argument.Family family = arguments.isEmpty() ? fresh : arguments.getFirst().family();
    while (arguments.size() < count) {
      arguments.add(argument(family, arguments));
    }
    if (count > 0 && (varies || random.nextBoolean())) {
      int position = random.nextInt(count);
      arguments.set(position, argument(arguments.get(position).family(), arguments));
    }
    if (count > 0 && arguments.stream().noneMatch(Argument::isHuge)) {
      arguments.set(0, of(family, Argument.HUGE));
    }
    return arguments;
  }

  private Argument argument(Argument.Family family, List<Argument> others) {
    return switch (random.nextInt(others.isEmpty() ? 3 : 9)) {
      case 0, 1 -> of(family, Argument.HUGE);
      case 2 -> of(family, random.nextBoolean() ? Argument.HUGE : Argument.SMALL);
      case 3 -> pick(others);
      case 4, 5 -> of(family, Argument.SMALL);
      case 6, 7 -> of(Argument.Family.NUMBER, Argument.SMALL);
      default -> of(pick(List.of(Argument.Family.NUMBER, Argument.Family.TEXT)), Argument.HUGE);
    };
  }

  private Argument of(Argument.Family family, List<Argument> arguments) {
    List<Argument> matching = arguments.stream().filter(each -> each.family() == family).toList();
    return pick(matching.isEmpty() ? arguments : matching);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
