"""Shared by the inputs: a tiny Redis client and a correct release script. Standard library only."""

import os
import socket

FREE = "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end return 0"


class Refused(Exception):
    """Redis answered with an error."""


def dial(url):
    host, port = url.split("/")[2].split(":")
    return socket.create_connection((host, int(port))).makefile("rwb")


def reply(f):
    line = f.readline().decode()
    if not line:
        raise ConnectionError("Redis closed the connection")
    kind, rest = line[0], line[1:-2]
    if kind == "-":
        raise Refused(rest)
    if kind == "+":
        return rest
    if kind == ":":
        return int(rest)
    if rest == "-1":
        return None
    return f.read(int(rest) + 2)[:-2].decode() if kind == "$" else [reply(f) for _ in range(int(rest))]


def client(url=os.environ["REDIS_URL"]):
    idle = []

    def call(*words):
        f = idle.pop() if idle else dial(url)
        f.write(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in (str(w).encode() for w in words)))
        f.flush()
        answer = reply(f)
        idle.append(f)
        return answer

    return call


def token():
    return os.urandom(12).hex()


r = client()
