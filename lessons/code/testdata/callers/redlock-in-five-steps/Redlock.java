import callers.Caller;

class RedlockCaller {
  public static void main(String[] args) throws Exception {
    var locks = Redlock.connect();
    Caller.serve(() -> {
      locks.run(() -> {
        Caller.work();
        Caller.commit("");
      });
      return true;
    });
  }
}
