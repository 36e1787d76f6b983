"""The managed system: message queues in memory."""

from __future__ import annotations

import re
from typing import Any, NamedTuple

from behaviours import on

Json = dict[str, Any]
KIND = "managed-resource"
TYPE = "queue"


class Name(NamedTuple):
    application: str
    environment: str | None
    id: str


queues: dict[Name, Json] = {}
# The last settings of removed queues, and the queues that were ever updated.
removed: dict[Name, Json] = {}
updated: set[Name] = set()


def name_of(application: str, environment: str | None, id: str) -> Name:
    if on("shared-applications"):
        application = ""
    if on("short-application"):
        application = application[:8]
    if on("shared-environments"):
        environment = ""
    if on("folded-environment") and environment:
        environment = environment.lower()
    if on("folded-id"):
        id = id.lower()
    if on("slugged-id"):
        id = re.sub(r"[._]", "-", id)
    if on("truncated-id"):
        id = id[:63]
    if on("joined-names"):
        environment, id = "", f"{environment}-{id}"
    return Name(application.lower(), environment, id)


def is_usable(name: str) -> bool:
    if on("strict-names"):
        return bool(re.fullmatch(r"[a-z0-9][a-z0-9-]{0,39}", name))
    return bool(re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]*", name))


def refusal(settings: Json, unresolved: list[str]) -> str | None:
    """Why the broker refuses these settings, if it does."""
    if "size" not in settings:
        return "The setting size is required."
    for setting, value in settings.items():
        if setting in unresolved:
            continue
        if setting == "size":
            fits = value in ["small", "medium", "large"]
        elif setting == "retention-days":
            fits = type(value) is int and 1 <= value <= 365
        elif setting == "ordered":
            fits = isinstance(value, bool)
        elif setting == "dead-letters":
            fits = isinstance(value, str) and is_usable(value)
        else:
            fits = False
        if not fits:
            return f"The broker does not accept the setting {setting[:100]} like this."
    return None


def store(name: Name, settings: Json, action: str) -> None:
    old = queues.get(name)
    new = dict(settings)
    if old is None:
        if on("removal-keeps-settings"):
            new = removed.get(name, new)
    elif action == "created":
        if on("repeat-adds"):
            days = old.get("retention-days", 0) + new.get("retention-days", 0)
            new["retention-days"] = days
    else:
        updated.add(name)
        if on("update-ignored"):
            new = old
        if on("update-merges"):
            new = {**old, **new}
        if on("update-skips-false"):
            new = {key: value or old.get(key, value) for key, value in new.items()}
    queues[name] = new


def remove(name: Name) -> None:
    if on("removal-ignored") or (on("removal-after-update") and name in updated):
        return
    if on("removal-lowercases"):
        name = name._replace(id=name.id.lower())
    doomed = [name]
    if on("removal-by-prefix"):
        doomed = [q for q in queues if q[:2] == name[:2] and q.id.startswith(name.id)]
    if on("removal-everywhere"):
        doomed = [q for q in queues if q._replace(environment=name.environment) == name]
    if on("removal-for-everyone"):
        doomed = [q for q in queues if q[1:] == name[1:]]
    for queue in doomed:
        if queue in queues:
            removed[queue] = queues.pop(queue)
