"""The operations on projects, the status and the report."""

from datetime import UTC, datetime
from uuid import uuid4

from fastapi import APIRouter, HTTPException, Request, Response

# isort: split
import tracker_core as core

router = APIRouter()
VISIBILITIES = ("private", "internal", "public")


def shown(store: core.Store, project: core.Json) -> core.Json:
    return {**project, "ticketCount": len(store.tickets_of(project["id"]))}


@router.get("/status")
async def get_status(request: Request) -> Response:
    now = datetime.now(UTC)
    if core.store_of(request).has("time-without-zone"):
        now = now.replace(tzinfo=None)
    return core.reply({"state": "ok", "time": now.isoformat()})


@router.get("/projects")
async def list_projects(request: Request) -> Response:
    store = core.store_of(request)
    core.need_bearer(request, any_token=store.has("any-token"))
    most = 99 if store.has("limit-maximum-refused") else 100
    limit = core.digits(core.query(request, "limit", "20"), 1, most)
    least = -100_000 if store.has("negative-offset-accepted") else 0
    offset = core.digits(core.query(request, "offset", "0"), least, 100_000)
    word = core.text(core.query(request, "q", ""), 0, 40)
    store.crash("quote-in-search-crash", "'" in word)
    found = [p for p in store.projects.values() if word in p["name"]]
    if "visibility" in request.query_params:
        wanted = core.one_of(core.query(request, "visibility", ""), VISIBILITIES)
        found = [p for p in found if p["visibility"] == wanted]
    page = [shown(store, p) for p in found[offset : offset + limit]]
    headers = {"X-Total-Count": str(len(found))}
    if not page and store.has("count-missing-on-empty-page"):
        headers = {}
    return core.reply(page, headers=headers)


def checked_settings(store: core.Store, value: object) -> core.Json:
    lax = store.has("nested-unknown-accepted")
    given = core.members(value, "", "notify retentionDays", lax=lax)
    notify = given.get("notify", True)
    if not isinstance(notify, bool):
        core.refuse("notify must be a boolean")
    days = given.get("retentionDays", 365)
    if store.has("numeric-string-accepted") and isinstance(days, str):
        days = core.digits(days, 0, 3650)
    days = core.integer(days, 0, 3650)
    store.crash("zero-retention-crash", days == 0)
    return {"notify": notify, "retentionDays": days}


@router.post("/projects")
async def create_project(request: Request) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    raw = await core.json_body(request, crash=store.has("malformed-json-crash"))
    body = core.members(raw, "key name", "description visibility settings")
    key = body["key"]
    if store.has("lowercase-key-accepted") and isinstance(key, str):
        key = key.upper()
    description = body.get("description")
    if description is not None:
        core.text(description, 0, 200)
    elif "description" in body and store.has("null-description-refused"):
        core.refuse("description must be a string")
    project: core.Json = {
        "id": str(uuid4()),
        "key": core.matching(key, "[A-Z][A-Z0-9]{1,7}"),
        "name": core.text(body["name"], 1, 60),
        "description": description,
        "visibility": core.one_of(body.get("visibility", "private"), VISIBILITIES),
        "settings": checked_settings(store, body.get("settings", {})),
    }
    store.crash("non-ascii-name-crash", not project["name"].isascii())
    store.crash("longest-name-crash", len(project["name"]) == 60)
    if project["visibility"] != "internal" or not store.has("internal-not-saved"):
        store.projects[project["id"]] = project
    location = f"{request.scope['root_path']}/projects/{project['id']}"
    return core.reply(shown(store, project), 201, {"Location": location})


@router.get("/projects/{project_id}")
async def get_project(request: Request, project_id: str) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    project_id = core.uuid(project_id)
    if project_id not in store.projects and store.has("plain-not-found"):
        return core.reply({"detail": "Not Found"}, 404)
    project = shown(store, store.project(project_id))
    if project["ticketCount"] and store.has("count-as-string"):
        project["ticketCount"] = str(project["ticketCount"])
    return core.reply(project)


@router.delete("/projects/{project_id}")
async def delete_project(request: Request, project_id: str) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    project = store.project(core.uuid(project_id))
    tickets = store.tickets_of(project["id"])
    store.crash("delete-with-tickets-crash", tickets)
    for ticket in tickets:
        del store.tickets[ticket["id"]]
    del store.projects[project["id"]]
    if store.has("delete-answers-200"):
        return core.reply({"deleted": True})
    return Response(status_code=204)


@router.get("/reports/{year}")
async def get_report(request: Request, year: str) -> Response:
    store = core.store_of(request)
    skipped = store.has("missing-key-accepted") and "x-api-key" not in request.headers
    if not skipped and not core.has_key(request):
        raise HTTPException(401, "bad API key", {"WWW-Authenticate": "ApiKey"})
    wanted = core.digits(year, 2000, 2100)
    periods = ("month", "quarter", "week", "year")
    period = core.one_of(core.query(request, "period", "month"), periods)
    flag = core.one_of(core.query(request, "includeClosed", "false"), ("true", "false"))
    if not store.has("header-pattern-ignored"):
        for value in request.headers.getlist("x-request-id"):
            core.matching(value, "[a-f0-9]{8,16}")
    store.crash("week-crash", period == "week")
    store.crash("quarter-with-closed-crash", period == "quarter" and flag == "true")
    count = sum(flag == "true" or not t["closedAt"] for t in store.tickets.values())
    if wanted != datetime.now(UTC).year:
        count = 0
    return core.reply({"year": wanted, "period": period, "tickets": count})
