"""Reports the state of queues."""

from __future__ import annotations

import broker
from behaviours import on
from broker import Json, Name, queues

cache: dict[Name, Json] = {}


def inspect(request: Json) -> Json:
    results = []
    for resource in request["resources"]:
        name = broker.name_of(
            request["applicationId"], request["environment"], resource["id"]
        )
        entry = {"id": resource["id"], **state(name, resource)}
        if entry["state"] != "absent" or not on("inspection-skips-absent"):
            results.append(entry)
        if entry["state"] == "present" and on("inspection-twice"):
            results.append(entry)
    if on("reversed-results"):
        results.reverse()
    return {"results": results[:100] if on("inspection-first-page") else results}


def state(name: Name, resource: Json) -> Json:
    requested = resource["spec"]
    if on("echo-everything"):
        return present(requested)
    if on("never-knows"):
        return unknown("The broker cannot be read.")
    is_ours = (resource["kind"], resource["resourceType"]) == (broker.KIND, broker.TYPE)
    if not is_ours and not on("inspection-ignores-type"):
        if on("echo-other-types"):
            return present(requested)
        return unknown("This provisioner only handles queues.")
    settings = find(name)
    if settings is None:
        if on("echo-absent") and name not in broker.removed:
            return present(requested)
        if on("inspection-creates"):
            queues[name] = dict(requested)
        spec: Json | None = {} if on("absent-with-settings") else None
        return {"state": "absent", "spec": spec, "reason": None}
    if on("inspection-repairs"):
        queues[name] = {**settings, **requested}
    return present(read(settings, requested))


def find(name: Name) -> Json | None:
    if on("inspection-always-absent"):
        return None
    if name in queues:
        if on("inspection-cached"):
            return cache.setdefault(name, dict(queues[name]))
        return queues[name]
    if on("inspection-any-application"):
        return next((queues[q] for q in queues if q[1:] == name[1:]), None)
    if on("inspection-by-prefix"):
        near = (q for q in queues if q[:2] == name[:2] and q.id.startswith(name.id))
        return next((queues[q] for q in near), None)
    return None


def read(settings: Json, requested: Json) -> Json:
    if on("echo-settings"):
        return requested
    # A setting that the request withholds may have been a reference.
    found = {key: value for key, value in settings.items() if key in requested}
    if on("inspection-unrequested"):
        found = dict(settings)
    if on("echo-missing-settings"):
        found = {**requested, **found}
    if on("echo-one-setting") and "retention-days" in requested:
        found["retention-days"] = requested["retention-days"]
    if on("unreadable-setting"):
        found.pop("retention-days", None)
    if on("inspection-stringifies"):
        found = {k: str(v) if type(v) is int else v for k, v in found.items()}
    return found


def present(settings: Json) -> Json:
    reason = "The queue was found." if on("present-with-reason") else None
    return {"state": "present", "spec": settings, "reason": reason}


def unknown(why: str) -> Json:
    reason = None if on("unknown-without-reason") else why
    return {"state": "unknown", "spec": None, "reason": reason}
