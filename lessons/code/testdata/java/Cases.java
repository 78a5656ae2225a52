import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Runs every method whose name starts with "test", and prints a line for each. */
public class Cases {
  interface Step {
    void run() throws Exception;
  }

  public static void main(String[] args) {
    for (Object cases : new Object[] {new TemplateCases(), new RedissonCases(), new SaleCases(), new StampedeCases()}) {
      for (Method method : cases.getClass().getDeclaredMethods()) {
        if (method.getName().startsWith("test")) {
          run(cases, method);
        }
      }
    }
    System.exit(0);
  }

  private static void run(Object cases, Method method) {
    try {
      method.invoke(cases);
      System.out.println("PASS " + method.getName());
    } catch (InvocationTargetException | IllegalAccessException e) {
      System.out.println("FAIL " + method.getName() + ": " + e.getCause());
      e.printStackTrace();
    }
  }

  static void expect(String what, Object got, Object want) {
    if (!Objects.equals(got, want)) {
      throw new AssertionError(what + ": got " + got + ", want " + want);
    }
  }

  static <T extends Exception> T expectThrown(Class<T> type, Step step) throws Exception {
    try {
      step.run();
    } catch (Exception e) {
      if (type.isInstance(e)) {
        return type.cast(e);
      }
      throw e;
    }
    throw new AssertionError("no " + type.getSimpleName() + " was thrown");
  }

  static void await(String what, Callable<Boolean> condition) {
    long start = System.nanoTime();
    try {
      while (!condition.call()) {
        if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1)) {
          throw new AssertionError("timed out waiting until " + what);
        }
        Thread.sleep(20);
      }
    } catch (Exception e) {
      throw new AssertionError(what, e);
    }
  }

  /** Starts a task on a new thread, which Redisson treats as another holder. */
  static <T> Future<T> start(Callable<T> task) {
    FutureTask<T> future = new FutureTask<>(task);
    new Thread(future).start();
    return future;
  }

  static <T> T result(Future<T> future) {
    try {
      return future.get(1, TimeUnit.MINUTES);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
