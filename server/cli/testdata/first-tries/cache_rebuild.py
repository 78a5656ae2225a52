"""A service that refills a cache under a lock, and releases it with a plain DEL."""

import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from common import r, token


def menu():
    if r("GET", "menu"):
        return 200
    if not r("SET", "lock:menu", token(), "NX", "PX", 3000):
        return 503
    try:
        r("SET", "menu", "soup", "EX", 1800)
    finally:
        r("DEL", "lock:menu")
    return 200


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(menu())
        self.end_headers()


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
