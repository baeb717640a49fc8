package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.Operation.Outcome;
import sandstore.lab.history.OperationType;

/**
 * Makes histories of a register as a store would leave them, and now and then a wrong answer in
 * them. A real value is kept; each operation takes effect at a random moment of its interval.
 */
final class RandomHistories {
  private final Random random;
  private final List<Operation> operations = new ArrayList<>();
  private long moment;

  RandomHistories(long seed) {
    random = new Random(seed);
  }

  /** An operation under way. */
  private record Pending(
      int number,
      int client,
      OperationType operationType,
      List<HistoryValue> arguments,
      long invoked,
      boolean lost) {}

  private record Effect(Outcome outcome, List<HistoryValue> answer) {}

  /**
   * @param unique every write has a value of its own; else they repeat
   * @param wrong part of the reads that answer something else
   * @param lost part of the operations that are never answered; half of these take effect
   */
  List<Operation> register(
      int count, int clients, boolean unique, boolean appends, double wrong, double lost) {
    HistoryValue value = appends ? HistoryValue.text("") : HistoryValue.NIL;
    int begun = 0;
    int names = clients;
    int[] name = new int[clients];
    for (int c = 0; c < clients; c++) {
      name[c] = c;
    }
    Pending[] pending = new Pending[clients];
    Effect[] effects = new Effect[clients];
    int open = 0;
    while (begun < count || open > 0) {
      int c = random.nextInt(clients);
      Pending u = pending[c];
      moment++;
      if (u == null) {
        if (begun < count) {
          begun++;
          open++;
          pending[c] = invoke(begun, name[c], unique, appends, random.nextDouble() < lost);
        }
      } else if (effects[c] == null) {
        if (!u.lost || random.nextBoolean()) {
          effects[c] = effect(value, u, wrong);
          value = after(value, u, effects[c]);
        } else {
          effects[c] = new Effect(Outcome.UNKNOWN, List.of());
        }
      } else {
        operations.add(done(u, effects[c]));
        if (u.lost) {
          name[c] = names++;
        }
        pending[c] = null;
        effects[c] = null;
        open--;
      }
    }
    operations.sort(java.util.Comparator.comparingInt(Operation::number));
    return operations;
  }

  private Pending invoke(int n, int client, boolean unique, boolean appends, boolean lost) {
    int what = random.nextInt(10);
    HistoryValue fresh = fresh(n, unique, appends);
    if (what < 4) {
      return new Pending(n, client, OperationType.READ, List.of(), moment, lost);
    }
    if (appends) {
      return new Pending(
          n,
          client,
          what < 9 ? OperationType.APPEND : OperationType.WRITE,
          List.of(fresh),
          moment,
          lost);
    }
    return what < 8
        ? new Pending(n, client, OperationType.WRITE, List.of(fresh), moment, lost)
        : new Pending(n, client, OperationType.CAS, List.of(old(n, unique), fresh), moment, lost);
  }

  private HistoryValue fresh(int n, boolean unique, boolean appends) {
    int v = unique ? n : random.nextInt(3);
    return appends
        ? HistoryValue.text((unique ? "x" : "") + v)
        : HistoryValue.number(Integer.toString(v));
  }

  private HistoryValue old(int n, boolean unique) {
    int v = unique ? Math.max(1, n - 1 - random.nextInt(4)) : random.nextInt(3);
    return HistoryValue.number(Integer.toString(v));
  }

  private Effect effect(HistoryValue value, Pending u, double wrong) {
    if (u.operationType == OperationType.READ) {
      boolean lies = random.nextDouble() < wrong;
      return new Effect(Outcome.OK, List.of(lies ? other(value) : value));
    }
    boolean matches = u.operationType != OperationType.CAS || u.arguments.get(0).equals(value);
    return new Effect(matches ? Outcome.OK : Outcome.MISMATCH, List.of());
  }

  private HistoryValue other(HistoryValue value) {
    List<HistoryValue> written =
        operations.stream().map(Operation::written).filter(java.util.Objects::nonNull).toList();
    return written.isEmpty()
        ? HistoryValue.number("99")
        : written.get(random.nextInt(written.size()));
  }

  private static HistoryValue after(HistoryValue value, Pending u, Effect effect) {
    if (effect.outcome != Outcome.OK) {
      return value;
    }
    return switch (u.operationType) {
      case WRITE -> u.arguments.get(0);
      case CAS -> u.arguments.get(1);
      case APPEND -> HistoryValue.text(value.text() + u.arguments.get(0).text());
      default -> value;
    };
  }

  private Operation done(Pending u, Effect effect) {
    return new Operation(
        u.number,
        Integer.toString(u.client),
        u.operationType,
        "",
        u.arguments,
        u.lost ? Outcome.UNKNOWN : effect.outcome,
        u.lost ? List.of() : effect.answer,
        u.invoked,
        u.lost ? Operation.NEVER : moment,
        -1,
        -1);
  }
}
