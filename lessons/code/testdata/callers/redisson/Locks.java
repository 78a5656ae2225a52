import callers.Caller;

class LocksCaller {
  public static void main(String[] args) throws Exception {
    var locks = new Locks(Locks.connect());
    Caller.serve(() -> locks.run("lock:stock-7", () -> {
      Caller.work();
      Caller.commit("");
    }));
  }
}
