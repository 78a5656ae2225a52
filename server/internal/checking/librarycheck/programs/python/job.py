import os
from urllib.request import urlopen

import redis

client = redis.from_url(os.environ["REDIS_URL"])
# Without a timeout, the lock never expires. If it is held, this raises LockError.
with client.lock("lock:invoice-42", timeout=2, blocking=False):
    urlopen(os.environ["LOCKSTEP_WORK_URL"]).close()
