"""Checks the shape of requests. Each function yields a sentence per violation."""

import re
from collections.abc import Iterator
from typing import Any

from behaviours import on

KINDS = ["target", "tool", "deployment", "managed-resource", "consumed-resource"]
ACTIONS = ["created", "updated", "removed"]
UUID = re.compile(r"[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}")


def change_set(body: Any) -> Iterator[str]:
    names = ["applicationId", "kind", "resourceType", "changes"]
    if wrong := fields("the body", body, names, closed=not on("open-change-set")):
        yield from wrong
        return
    yield from application(body["applicationId"])
    if body["kind"] not in KINDS:
        yield "kind is not a known kind"
    yield from text("resourceType", body["resourceType"], 255)
    most = 100 if on("small-sets-only") else 1000
    if wrong := list(entries("changes", body["changes"], most)):
        yield from wrong
        return
    for index, entry in enumerate(body["changes"]):
        wrong.extend(change(f"changes[{index}]", entry))
    yield from wrong
    if not wrong:
        places = {(entry["id"], entry["environment"]) for entry in body["changes"]}
        if len(places) < len(body["changes"]):
            yield "changes repeats an id in one environment"


def change(at: str, entry: Any) -> Iterator[str]:
    names = ["id", "environment", "action", "description", "spec", "unresolvedFields"]
    if wrong := fields(at, entry, names, closed=not on("open-change")):
        yield from wrong
        return
    yield from text(f"{at}.id", entry["id"], 255)
    if entry["environment"] is not None:
        yield from text(f"{at}.environment", entry["environment"], 255)
    if entry["action"] not in ACTIONS and not on("any-action"):
        yield f"{at}.action is not a known action"
    yield from text(f"{at}.description", entry["description"], 4096)
    if entry["action"] == "removed":
        if entry["spec"] is not None:
            yield f"{at}.spec must be null for a removal"
    elif not isinstance(entry["spec"], dict):
        tolerated = entry["spec"] is None and on("null-settings-fail")
        if not tolerated:
            yield f"{at}.spec must be an object"
    unresolved = entry["unresolvedFields"]
    if not isinstance(unresolved, list) or len(unresolved) > 512:
        yield f"{at}.unresolvedFields must be a list of up to 512 names"
        return
    for name in unresolved:
        yield from text(f"{at}.unresolvedFields", name, 1024)


def inspection(body: Any) -> Iterator[str]:
    names = ["applicationId", "environment", "resources"]
    if wrong := fields("the body", body, names, closed=True):
        yield from wrong
        return
    yield from application(body["applicationId"])
    yield from text("environment", body["environment"], 255)
    if wrong := list(entries("resources", body["resources"], 1000)):
        yield from wrong
        return
    for index, entry in enumerate(body["resources"]):
        yield from resource(f"resources[{index}]", entry)


def resource(at: str, entry: Any) -> Iterator[str]:
    names = ["kind", "resourceType", "id", "spec"]
    if wrong := fields(at, entry, names, closed=not on("open-resource")):
        yield from wrong
        return
    for name in ["kind", "resourceType", "id"]:
        yield from text(f"{at}.{name}", entry[name], 255)
    if on("closed-kinds") and entry["kind"] not in KINDS:
        yield f"{at}.kind is not a known kind"
    if not isinstance(entry["spec"], dict):
        yield f"{at}.spec must be an object"


def fields(at: str, value: Any, names: list[str], *, closed: bool) -> list[str]:
    if not isinstance(value, dict):
        return [f"{at} must be an object"]
    wrong = [f"{at} lacks {name}" for name in names if name not in value]
    if closed:
        wrong += [f"{at} has no field {name}" for name in value if name not in names]
    return wrong


def application(value: Any) -> Iterator[str]:
    if not isinstance(value, str):
        yield "applicationId must be a string"
    elif not UUID.fullmatch(value) and not on("any-application-id"):
        yield "applicationId must be a UUID"


def entries(at: str, value: Any, most: int) -> Iterator[str]:
    least = 0 if on("empty-list-accepted") else 1
    if not isinstance(value, list) or not least <= len(value) <= most:
        yield f"{at} must be a list of {least} to {most} entries"


def text(at: str, value: Any, most: int) -> Iterator[str]:
    if not isinstance(value, str):
        yield f"{at} must be a string"
    elif len(value.encode() if on("lengths-in-bytes") else value) > most:
        yield f"{at} must have at most {most} characters"
