/** Uses each Redis client once, so that the JVM can archive the classes that the callers load. */
class Warmup {
  public static void main(String[] args) throws Exception {
    new Locks(Locks.connect()).run("lock:warmup", () -> {});
    new SafeRelease(SafeRelease.connect()).run(() -> {});
    System.exit(0);
  }
}
