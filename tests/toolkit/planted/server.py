"""Serve the issue tracker: python server.py [FAULT...]."""

import logging
import re
import socket
import sys
import traceback
from http import HTTPStatus
from pathlib import Path
from urllib.parse import quote

import uvicorn
from fastapi import FastAPI, Request, Response
from fastapi.routing import APIRoute
from starlette.exceptions import HTTPException
from starlette.types import Receive, Scope, Send

# isort: split
import tracker_core as core
import tracker_projects
import tracker_tickets

ROWS = Path(__file__).with_name("faults.tsv").read_text().splitlines()[1:]
FAULTS = frozenset(row.split("\t")[0] for row in ROWS)
ROUTERS = (tracker_projects.router, tracker_tickets.router)

api = FastAPI(openapi_url=None, redirect_slashes=False)
for router in ROUTERS:
    api.include_router(router)


def allowed_methods(path: str) -> list[str]:
    return [
        method
        for router in ROUTERS
        for route in router.routes
        if isinstance(route, APIRoute) and route.path_regex.match(path)
        for method in route.methods or ()
    ]


@api.exception_handler(HTTPException)
async def problem(request: Request, error: HTTPException) -> Response:
    status = error.status_code
    headers = dict(error.headers or {})
    if status == 405:
        # Starlette names only the methods of the first route that matches.
        path = request.scope["path"].removeprefix(request.scope["root_path"])
        headers = {"Allow": ", ".join(allowed_methods(path))}
        if core.store_of(request).has("allow-missing"):
            headers = {}
    title = HTTPStatus(status).phrase
    body = {"title": title, "status": status, "detail": error.detail}
    return core.reply(body, status, headers, "application/problem+json")


class Variants:
    """Give each request the store that its prefix names."""

    def __init__(self, faults: frozenset[str]) -> None:
        self.stores = {"": core.Store(faults)}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        prefix, path = "", scope["path"]
        found = re.match("/variants/([^/]+)/[^/]+", path)
        if found and (found[1] == "none" or found[1] in FAULTS):
            prefix, path = quote(found[0]), path[found.end() :]
            if prefix not in self.stores:
                self.stores[prefix] = core.Store(FAULTS & {found[1]})
        store = self.stores[prefix]
        scope = {**scope, "root_path": prefix, "path": prefix + path, "store": store}
        try:
            await api(scope, receive, send)
        except Exception:  # noqa: BLE001
            # The 500 is already sent, and uvicorn would now drop the connection.
            if not store.faults:
                traceback.print_exc()


def main() -> None:
    faults = frozenset(sys.argv[1:]) - {"none"}
    if faults - FAULTS:
        sys.exit(f"unknown fault: {', '.join(sorted(faults - FAULTS))}")
    logging.getLogger("python_multipart").setLevel(logging.CRITICAL)
    # asyncio sets TCP_NODELAY only on sockets that name their protocol.
    listener = socket.socket(proto=socket.IPPROTO_TCP)
    listener.bind(("127.0.0.1", 0))
    listener.listen(128)
    print(f"listening on http://127.0.0.1:{listener.getsockname()[1]}", flush=True)
    config = uvicorn.Config(
        Variants(faults), lifespan="off", log_level="error", timeout_keep_alive=120
    )
    uvicorn.Server(config).run([listener])


if __name__ == "__main__":
    main()
