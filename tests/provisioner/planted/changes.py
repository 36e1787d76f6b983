"""Plans and applies change sets that have a valid shape."""

from __future__ import annotations

import uuid

import broker
from behaviours import on
from broker import Json, Name, queues

staged: dict[Name, Json] = {}
reserved: set[Name] = set()


def is_ours(request: Json) -> bool:
    return (request["kind"] == broker.KIND or on("any-kind")) and (
        request["resourceType"] == broker.TYPE or on("any-type")
    )


def carry_out(call: str, request: Json) -> Json:
    """The outcome of the call `plan` or `apply`."""
    changes = request["changes"]
    refusals = [refusal(call, request, change) for change in changes]
    if on("all-or-nothing") and any(refusals):
        refusals = [why or "Another change was refused." for why in refusals]
    if call == "apply":
        prepare(request)
    results = []
    for change, why in zip(changes, refusals):
        name = name_of(request, change)
        if why is None and call == "plan":
            plan(name, change)
        elif why is None and not is_skipped(change, changes):
            apply(name, change)
        elif on("refused-update-destroys") and is_ours(request):
            is_update = (call, change["action"]) == ("apply", "updated")
            if is_update:
                queues.pop(name, None)
        results.append(result(call, name, change, why))
        if why and on("stops-at-failure"):
            break
    return outcome(results)


def name_of(request: Json, change: Json) -> Name:
    return broker.name_of(request["applicationId"], change["environment"], change["id"])


def refusal(call: str, request: Json, change: Json) -> str | None:
    if change["environment"] is None and on("null-environment-crashes"):
        raise TypeError("the environment is not a string")
    if not is_ours(request):
        return f"This provisioner only handles {broker.KIND}/{broker.TYPE}."
    if change["environment"] is None:
        return "A queue needs an environment."
    if not broker.is_usable(change["id"]):
        return "The broker does not accept this id."
    if not broker.is_usable(change["environment"]):
        return "The broker does not accept this environment."
    if why := conflict(call, name_of(request, change), change):
        return why
    if change["action"] == "removed":
        return None
    if change["spec"] is None:
        return "A queue needs settings."
    if on("values-unchecked") or (on("plan-unchecked") and call == "plan"):
        return None
    if call == "apply" and change["unresolvedFields"]:
        return "An apply needs all values."
    unresolved = [] if on("placeholder-refused") else change["unresolvedFields"]
    return broker.refusal(change["spec"], unresolved)


def conflict(call: str, name: Name, change: Json) -> str | None:
    action = change["action"]
    if call == "plan":
        taken = on("plan-reserves") and action == "created" and name in reserved
        return "The name is reserved." if taken else None
    if action == "removed":
        if on("removal-not-repeatable") and name not in queues:
            return "There is no such queue."
    elif action == "created":
        if on("creation-not-repeatable") and name in queues:
            return "The queue exists."
        if on("removal-blocks-name") and name in broker.removed:
            return "The name belongs to a removed queue."
    elif on("update-not-repeatable") and queues.get(name) == change["spec"]:
        return "There is nothing to update."
    elif on("no-upserts") and name not in queues:
        return "There is no such queue."
    return None


def plan(name: Name, change: Json) -> None:
    """Does nothing, unless a fault is selected."""
    action, settings = change["action"], change["spec"]
    exists = name in queues
    if action == "created":
        reserved.add(name)
        if on("plan-overwrites" if exists else "plan-creates"):
            queues[name] = dict(settings)
        if on("plan-cleans-up"):
            queues.pop(name, None)
    elif action == "updated" and exists:
        if on("plan-updates"):
            queues[name] = dict(settings)
        if on("plan-stages"):
            staged[name] = dict(settings)
        if on("plan-stores-placeholder"):
            for setting in change["unresolvedFields"]:
                queues[name][setting] = settings.get(setting)
    elif action == "removed" and exists:
        if on("plan-drains"):
            queues[name]["retention-days"] = 1
        if on("plan-removes"):
            del queues[name]


def prepare(request: Json) -> None:
    """Runs before the changes of an apply. Does nothing, unless a fault is selected."""
    queues.update(staged)
    staged.clear()
    if on("apply-prunes") and is_ours(request):
        listed = {name_of(request, change) for change in request["changes"]}
        places = {name[:2] for name in listed}
        for name in [q for q in queues if q[:2] in places and q not in listed]:
            del queues[name]


def is_skipped(change: Json, changes: list[Json]) -> bool:
    if on("set-keyed-by-id"):
        return change is not [c for c in changes if c["id"] == change["id"]][-1]
    if change["action"] != "removed":
        return False
    if on("removal-first-only"):
        return change is not next(c for c in changes if c["action"] == "removed")
    return on("removal-in-mixed-set") and any(c["action"] != "removed" for c in changes)


def apply(name: Name, change: Json) -> None:
    reserved.discard(name)
    if change["action"] == "removed":
        broker.remove(name)
    else:
        broker.store(name, change["spec"], change["action"])


def result(call: str, name: Name, change: Json, why: str | None) -> Json:
    entry = {
        "id": change["id"].lower() if on("result-lowercases") else change["id"],
        "environment": change["environment"],
        "outcome": "failed" if why else "succeeded",
        "description": why or f"Queue {change['id']}: {change['action']}.",
        "outputs": None,
    }
    silent = call == "plan" and on("plans-without-outputs")
    if not why and change["action"] != "removed" and not silent:
        entry["outputs"] = outputs(name, change["action"])
    if why and on("failure-with-outputs"):
        entry["outputs"] = {}
    if on("result-without-environment"):
        entry["environment"] = None
    if on("long-description"):
        entry["description"] = f"Handled: {change['description']}"
    if on("nulls-omitted") and entry["outputs"] is None:
        del entry["outputs"]
    return entry


def outputs(name: Name, action: str) -> Json:
    key = uuid.uuid5(uuid.NAMESPACE_URL, repr(name))
    password = f"https://vault.example.com/queues/{key}"
    if on("plain-secret") or (on("secret-on-update") and action == "updated"):
        password = "correct-horse"
    if on("secret-with-login"):
        password = password.replace("//", "//reader:correct-horse@")
    if on("secret-over-http"):
        password = password.replace("https", "http")
    values = {"address": f"amqps://broker.example.com/{key}", "password": password}
    if on("undeclared-output"):
        values["node"] = "broker-3"
    return values


def outcome(results: list[Json]) -> Json:
    failures = [entry for entry in results if entry["outcome"] == "failed"]
    state = "failed" if failures else "succeeded"
    if on("partial-outcome") and 0 < len(failures) < len(results):
        state = "partial"
    if on("results-fail-alone") and len(failures) < len(results):
        state = "succeeded"
    description = failures[0]["description"] if failures else "All changes succeeded."
    if on("long-summary"):
        description = " ".join(entry["description"] for entry in results)
    if on("results-keyed-by-id"):
        results = list({entry["id"]: entry for entry in results}.values())
    if on("reversed-results"):
        results.reverse()
    body: Json = {"outcome": state, "description": description, "results": results}
    if on("extra-field"):
        body["durationMs"] = 3
    return body
