"""A service that locks only for a visitor whose session is in Redis. The release is a plain DEL."""

import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from common import r, token


def order():
    buyer = r("GET", "session:demo")
    if not buyer:
        return 401
    if not r("SET", f"lock:{buyer}", token(), "NX", "PX", 3000):
        return 409
    r("DEL", f"lock:{buyer}")
    return 200


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response(order())
        self.end_headers()


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
