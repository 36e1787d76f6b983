"""A provisioner of message queues that shares no code with the conformance kit.

Usage: provisioner.py [BEHAVIOUR...]

It listens on a free port of the loopback interface and prints its URL.
Without arguments it is correct; behaviours.py lists the faults and the variants.
"""

import itertools
import json
import sys
import threading
import uuid
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, NamedTuple

import behaviours
import changes
import inspections
import validation
from behaviours import on
from broker import Json


class Response(NamedTuple):
    status: int
    body: Any = None
    media_type: str = "application/json"


@dataclass
class Operation:
    call: str
    request: Json
    polls: int = 0
    outcome: Any = None


operations: dict[str, Operation] = {}
calls = itertools.count(1)
lock = threading.Lock()


def post(path: str, data: bytes, media_type: str) -> Response:
    if path not in ["/plan", "/apply", "/inspect"]:
        return Response(405 if path.startswith("/operations/") else 404)
    if path == "/inspect" and on("inspection-missing"):
        return Response(404)
    if media_type != "application/json":
        return refuse(path, ["the body must have the media type application/json"])
    try:
        request = json.loads(data.decode())
    except (ValueError, RecursionError):
        if on("broken-json-500"):
            return Response(500)
        return refuse(path, ["the body is not JSON"])
    check = validation.inspection if path == "/inspect" else validation.change_set
    if violations := list(check(request)):
        return refuse(path, violations)
    if path != "/inspect":
        return start(path[1:], request)
    if on("inspection-accepted"):
        return Response(202, {"operationId": str(uuid.uuid4())})
    return Response(200, inspections.inspect(request))


def refuse(path: str, violations: list[str]) -> Response:
    if on("plain-refusals"):
        return Response(400, violations[0], "text/plain")
    what = "inspect request" if path == "/inspect" else "change set"
    problems = "https://joomiz.example.invalid/problems/provisioner"
    problem = {
        "type": f"{problems}/malformed-{what.replace(' ', '-')}",
        "title": f"Malformed {what}",
        "status": 400,
        "detail": "; ".join(violations),
        "instance": path,
        "violations": violations,
    }
    return Response(400, problem, "application/problem+json")


def start(call: str, request: Json) -> Response:
    if on("other-type-400") and not changes.is_ours(request):
        return refuse(f"/{call}", ["resourceType is not supported"])
    number = next(calls)
    if not is_asynchronous(number):
        outcome = changes.carry_out(call, request)
        crashes = on("failure-500") and outcome["outcome"] == "failed"
        return Response(500 if crashes else 200, outcome)
    id = str(number if on("operation-counter") else uuid.uuid4())
    if on("operation-shared-id"):
        id = request["applicationId"]
    operations[id] = Operation(
        "apply" if on("operation-plan-applies") else call, request
    )
    extra = {"status": "queued"} if on("operation-extra-field") else {}
    return Response(202, {"operationId": id, **extra})


def is_asynchronous(number: int) -> bool:
    return (
        on("asynchronous")
        or on("forgets-operations")
        or (on("sometimes-asynchronous") and number % 2 == 0)
        or any(name.startswith("operation-") for name in behaviours.selected)
    )


def get(path: str) -> Response:
    if not path.startswith("/operations/"):
        return Response(405 if path in ["/plan", "/apply", "/inspect"] else 404)
    id = path.removeprefix("/operations/")
    running: Json = {"outcome": "in_progress", "description": "Queued.", "results": []}
    operation = operations.get(id)
    if operation is None:
        if on("operation-unknown-runs"):
            return Response(200, running)
        body = {"error": "not found"} if on("operation-unknown-body") else None
        return Response(404, body)
    # The work is done between the first two polls, which needs no clock.
    operation.polls += 1
    if operation.outcome is None:
        if operation.polls == 1 and not on("operation-early-results"):
            if on("operation-registered-late"):
                return Response(404)
            return Response(202 if on("operation-202") else 200, running)
        operation.outcome = changes.carry_out(operation.call, operation.request)
    if operation.polls == 1:
        return Response(200, {**running, "results": operation.outcome["results"]})
    if on("forgets-operations"):
        del operations[id]
    if on("operation-no-results"):
        return Response(200, {**operation.outcome, "results": []})
    crashes = on("operation-failure-500") and operation.outcome["outcome"] == "failed"
    return Response(500 if crashes else 200, operation.outcome)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        data = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        try:
            with lock:
                if self.command == "GET":
                    response = get(self.path)
                elif self.command == "POST":
                    response = post(self.path, data, self.headers.get_content_type())
                else:
                    response = Response(405)
        except (TypeError, ValueError):
            response = Response(500)
        self.respond(response)

    do_POST = do_PUT = do_PATCH = do_DELETE = do_GET

    def respond(self, response: Response) -> None:
        self.send_response(response.status)
        data = b""
        if response.body is not None:
            pretty = on("pretty-json")
            data = json.dumps(response.body, indent=2 if pretty else None).encode()
            charset = "; charset=utf-8" if pretty else ""
            self.send_header("Content-Type", response.media_type + charset)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, format: str, *args: Any) -> None:
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = 128


def main() -> None:
    for name in sys.argv[1:]:
        if name not in behaviours.FAULTS and name not in behaviours.VARIANTS:
            sys.exit(f"{name} is neither a fault nor a variant; see behaviours.py")
        behaviours.selected.add(name)
    server = Server(("127.0.0.1", 0), Handler)
    print(f"listening on http://127.0.0.1:{server.server_port}", flush=True)
    server.serve_forever()


if __name__ == "__main__":
    main()
