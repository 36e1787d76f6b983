"""A provisioner for queues in memory, with the standard library only. Its paths begin with /queues.

With --broken it makes mistakes that are easy to make in Python. Each is marked with its rule.
With --lenient it does what the reference of the API allows, and the kit advises against.
With --blind it has no inspection, and makes mistakes that only its outputs show.
"""

import collections
import hashlib
import json
import re
import sys
import unicodedata
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

BROKEN = "--broken" in sys.argv
LENIENT = "--lenient" in sys.argv
BLIND = "--blind" in sys.argv
PAIR = ("managed-resource", "queue")
queues = {}
rotations = collections.Counter()


def text(limit):
    return lambda value: isinstance(value, str) and len(value) <= limit


def array(item, least, most):
    return lambda value: isinstance(value, list) and least <= len(value) <= most and all(map(item, value))


def closed(**checks):
    def check(value):
        if not isinstance(value, dict) or (len(value) > len(checks) and not BROKEN):  # P-70
            return False
        return all(name in value and holds(value[name]) for name, holds in checks.items())

    return check


def is_uuid(value):
    return isinstance(value, str) and re.fullmatch(r"(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", value)


def is_change(change):
    return closed(
        id=text(255),
        environment=lambda value: value is None or text(255)(value),
        action=lambda value: value in ("created", "updated", "removed"),
        description=text(4096),
        spec=lambda value: (
            value is None if change["action"] == "removed" else isinstance(value, dict) or (LENIENT and value is None)
        ),
        unresolvedFields=array(text(1024), 0, 512),
    )(change)


def is_kind(value):
    return value in ("target", "tool", "deployment", "managed-resource", "consumed-resource")


is_change_set = closed(
    applicationId=is_uuid,
    kind=is_kind,
    resourceType=text(255),
    changes=array(is_change, 1, 1000),
)
is_resource = closed(kind=is_kind, resourceType=text(255), id=text(255), spec=lambda value: isinstance(value, dict))
is_inspection = closed(applicationId=is_uuid, environment=text(255), resources=array(is_resource, 1, 1000))


def without_duplicates(pairs):
    if len(dict(pairs)) < len(pairs) and not BROKEN:  # P-73
        raise ValueError("duplicate property")
    return dict(pairs)


def identify(request, change):
    return (None if BLIND else request["applicationId"], change["environment"], change["id"])  # P-16


def validate(request, change):
    if (request["kind"], request["resourceType"]) != PAIR:
        raise ValueError("this provisioner only handles queues")
    if change["spec"] is None and change["action"] != "removed":  # P-78
        raise ValueError("a queue needs settings")
    if change["spec"] is not None and "size" not in change["unresolvedFields"]:
        if change["spec"].get("size") not in ("small", "large"):
            raise ValueError("size must be small or large")


def plan(request, change):
    validate(request, change)
    if BLIND and identify(request, change) in queues:  # P-20
        rotations[identify(request, change)] += 1


def apply(request, change):
    validate(request, change)
    key = identify(request, change)
    if change["action"] == "removed":
        if queues.pop(key, None) is None and BROKEN:  # P-31
            raise ValueError("no such queue")
        return None
    queues[key] = change["spec"]
    name = hashlib.sha256(ascii((key, rotations[key])).encode()).hexdigest()
    return {"token": "hunter2" if BROKEN else f"https://vault.example/queues/{name}"}  # P-12


def run(step, request):
    results = []
    for change in request["changes"]:
        try:
            if LENIENT and any(result["outcome"] == "failed" for result in results):  # P-14
                raise ValueError("an earlier change has failed")
            result = {"outcome": "succeeded", "description": "done", "outputs": step(request, change)}
        except ValueError as error:
            result = {"outcome": "failed", "description": str(error), "outputs": None}
        name = unicodedata.normalize("NFC", change["id"]) if BROKEN else change["id"]  # P-08
        results.append({"id": name, "environment": change["environment"], **result})
    worst = next((result for result in results if result["outcome"] == "failed"), results[0])
    return {"outcome": worst["outcome"], "description": worst["description"], "results": results}


def inspect(request, resource):
    result = {"id": resource["id"], "state": "absent", "spec": None, "reason": None}
    spec = queues.get((request["applicationId"], request["environment"], resource["id"]))
    if (resource["kind"], resource["resourceType"]) != PAIR:
        result.update(state="unknown", reason="not a queue")
    elif spec is not None:
        result.update(state="present", spec={name: spec[name] for name in spec if name in resource["spec"]})
    return result


ROUTES = {
    "/queues/plan": (is_change_set, lambda body: run(plan, body)),
    "/queues/apply": (is_change_set, lambda body: run(apply, body)),
    "/queues/inspect": (is_inspection, lambda body: {"results": [inspect(body, one) for one in body["resources"]]}),
}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        length = int(self.headers.get("Content-Length", 0))
        if length > 16 << 20:
            return self.send_error(413)
        try:
            body = json.loads(self.rfile.read(length), object_pairs_hook=without_duplicates)
        except (ValueError, RecursionError):
            return self.send_error(400)
        if self.path not in ROUTES or (BLIND and self.path.endswith("/inspect")):  # P-80
            return self.send_error(404)
        is_valid, respond = ROUTES[self.path]
        if not is_valid(body):
            return self.send_error(422)
        self.send_response(200)
        self.send_header("Content-Type", "application/json; charset=utf-8")
        self.end_headers()
        self.wfile.write(json.dumps(respond(body)).encode())


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print(f"listening on http://127.0.0.1:{server.server_port}", flush=True)
server.serve_forever()
