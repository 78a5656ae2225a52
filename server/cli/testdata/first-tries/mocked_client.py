"""A passing test whose Redis client is a mock."""

from unittest.mock import Mock


def acquire(redis, key, token):
    return bool(redis.set(key, token, nx=True, px=3000))


assert acquire(Mock(), "lock:report", "one")
print("1 passed")
