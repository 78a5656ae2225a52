"""The address is an argument, and REDIS_URL is ignored. The release is GET, then DEL."""

import sys

from common import client, token

r = client(sys.argv[1])
mine = token()
if r("SET", "lockstep-case:report", mine, "NX", "PX", 3000):
    if r("GET", "lockstep-case:report") == mine:
        r("DEL", "lockstep-case:report")
