"""Serves this folder to this computer: python3 start.py [port]"""

import os
import sys
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

# Python would ask the system, and some Windows computers call .js plain text, which browsers refuse to run.
SimpleHTTPRequestHandler.extensions_map.update(
    {
        ".css": "text/css",
        ".html": "text/html",
        ".js": "text/javascript",
        ".svg": "image/svg+xml",
        ".wasm": "application/wasm",
    }
)
os.chdir(os.path.dirname(os.path.abspath(__file__)))
port = sys.argv[1] if len(sys.argv) > 1 else "8080"
try:
    with ThreadingHTTPServer(("127.0.0.1", int(port)), SimpleHTTPRequestHandler) as server:
        print(f"Open http://127.0.0.1:{server.server_port}/ in a browser. Ctrl-C stops the server.", flush=True)
        server.serve_forever()
except (OSError, OverflowError, ValueError) as error:
    sys.exit(f"Cannot use port {port} ({error}). Choose another port, for example: start.py 8081")
except KeyboardInterrupt:
    pass
