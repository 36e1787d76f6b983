"""The operations on tickets, their comments and their attachments."""

from datetime import UTC, datetime
from uuid import uuid4

from fastapi import APIRouter, HTTPException, Request, Response

# isort: split
import tracker_core as core

router = APIRouter()
STATES = ("open", "started", "blocked", "closed")


def checked_id(value: str) -> int:
    return core.digits(value, 1, 2**53 - 1)


def checked_estimate(value: object, *, allow_zero: bool = False) -> float | None:
    if value is None:
        return None
    estimate = core.number(value, 0, 1000)
    if estimate == 0 and not allow_zero:
        core.refuse("estimate must be above 0")
    return estimate or None


def checked_labels(store: core.Store, value: object) -> list[str]:
    if not isinstance(value, list) or len(value) > 5:
        core.refuse("expected at most 5 labels")
    labels = list(dict.fromkeys(core.text(label, 1, 20) for label in value))
    if len(labels) < len(value) and not store.has("duplicate-labels-accepted"):
        core.refuse("labels must differ")
    return labels


def checked_details(store: core.Store, value: object) -> core.Json:
    given = core.members(value, "kind", "severity due")
    if core.one_of(given["kind"], ("bug", "feature")) == "bug":
        core.members(given, "kind severity", "", lax=store.has("mixed-union-accepted"))
        return {"kind": "bug", "severity": core.integer(given["severity"], 1, 5)}
    core.members(given, "kind", "due")
    if "due" in given:
        core.date(given["due"], any_day=store.has("impossible-date-accepted"))
    store.crash("feature-without-due-crash", "due" not in given)
    return given


@router.get("/tickets")
async def list_tickets(request: Request) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    store.crash("missing-query-crash", "projectId" not in request.query_params)
    project_id = core.uuid(core.query(request, "projectId", ""))
    states = [core.one_of(s, STATES) for s in request.query_params.getlist("state")]
    if len(states) > (1 if store.has("several-states-refused") else 3):
        core.refuse("too many states")
    sort = core.one_of(core.query(request, "sort", "id"), ("id", "title", "estimate"))
    limit = core.digits(core.query(request, "limit", "20"), 1, 100)
    offset = core.digits(core.query(request, "offset", "0"), 0, 100_000)
    store.project(project_id)
    found = [
        t for t in store.tickets_of(project_id) if t["state"] in (states or STATES)
    ]
    has_null = any(t[sort] is None for t in found)
    store.crash("sort-null-crash", has_null and len(found) > 1)
    found.sort(key=lambda t: t[sort] or 0)
    end = offset + limit
    page: core.Json = {
        "items": found[offset:end],
        "nextOffset": end if end < len(found) else None,
    }
    if not page["items"] and store.has("empty-page-null"):
        page["items"] = None
    if page["nextOffset"] and store.has("next-offset-as-string"):
        page["nextOffset"] = str(end)
    return core.reply(page)


@router.post("/tickets")
async def create_ticket(request: Request) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    raw = await core.json_body(request)
    body = core.members(raw, "projectId title details", "estimate labels")
    allow_zero = store.has("zero-estimate-accepted")
    ticket: core.Json = {
        "projectId": core.uuid(body["projectId"]),
        "title": core.text(body["title"], 1, 80),
        "state": "open",
        "estimate": checked_estimate(body.get("estimate"), allow_zero=allow_zero),
        "labels": checked_labels(store, body.get("labels", [])),
        "details": checked_details(store, body["details"]),
        "closedAt": None,
    }
    store.project(ticket["projectId"])
    store.last_ticket += 37
    ticket["id"] = store.last_ticket
    store.tickets[ticket["id"]] = ticket
    headers = {"Location": f"{request.scope['root_path']}/tickets/{ticket['id']}"}
    return core.reply(ticket, 201, {} if store.has("location-missing") else headers)


@router.get("/tickets/{ticket_id}")
async def get_ticket(request: Request, ticket_id: str) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    wanted = checked_id(ticket_id)
    store.crash("large-id-crash", wanted >= 2**31)
    ticket = dict(store.ticket_cache.get(wanted) or store.ticket(wanted))
    if ticket["closedAt"] and store.has("closed-at-as-number"):
        ticket["closedAt"] = datetime.fromisoformat(ticket["closedAt"]).timestamp()
    if wanted in store.comments and store.has("internal-field-leaks"):
        ticket["_comments"] = store.comments[wanted]
    return core.reply(ticket)


@router.patch("/tickets/{ticket_id}")
async def update_ticket(request: Request, ticket_id: str) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    wanted = checked_id(ticket_id)
    body = core.members(await core.json_body(request), "", "title state estimate")
    if "title" in body:
        longest = 1000 if store.has("long-title-accepted") else 80
        body["title"] = core.text(body["title"], 1, longest)[:80]
    if "state" in body:
        closed = core.one_of(body["state"], STATES) == "closed"
        body["closedAt"] = datetime.now(UTC).isoformat() if closed else None
    checked_estimate(body.get("estimate"))
    ticket = store.ticket(wanted)
    store.crash("empty-patch-crash", not body)
    reopened = ticket["closedAt"] and body.get("state", "closed") != "closed"
    if reopened and store.has("reopen-answers-409"):
        raise HTTPException(409, "the ticket is closed")
    ticket.update(body)
    return core.reply(ticket)


@router.delete("/tickets/{ticket_id}")
async def delete_ticket(request: Request, ticket_id: str) -> Response:
    store = core.store_of(request)
    if not store.has("delete-without-token"):
        core.need_bearer(request)
    ticket = store.ticket(checked_id(ticket_id))
    del store.tickets[ticket["id"]]
    if store.has("deleted-still-readable"):
        store.ticket_cache[ticket["id"]] = ticket
    return Response(status_code=204)


@router.post("/tickets/{ticket_id}/comments")
async def add_comment(request: Request, ticket_id: str) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    wanted = checked_id(ticket_id)
    media = "application/x-www-form-urlencoded"
    form = await core.form_body(request, media, "text audience")
    text = core.text(form.get("text"), 1, 300)
    if store.has("length-in-bytes") and len(text.encode()) > 300:
        core.refuse("text is too long")
    audience = form.get("audience", "everyone")
    if store.has("form-enum-ignored") and audience != "team":
        audience = "everyone"
    core.one_of(audience, ("everyone", "team"))
    store.ticket(wanted)
    number = store.comments[wanted] = store.comments.get(wanted, 0) + 1
    return core.reply({"number": number, "text": text, "audience": audience}, 201)


@router.post("/tickets/{ticket_id}/attachments")
async def add_attachment(request: Request, ticket_id: str) -> Response:
    store = core.store_of(request)
    core.need_bearer(request)
    wanted = checked_id(ticket_id)
    form = await core.form_body(request, "multipart/form-data", "file caption")
    file = form.get("file")
    if file is None:
        core.refuse("file is required")
    data = file.encode() if isinstance(file, str) else await file.read()
    caption = form.get("caption", "")
    if not isinstance(caption, str):
        caption = (await caption.read()).decode(errors="replace")
    core.text(caption, 0, 50)
    store.ticket(wanted)
    store.crash("empty-file-crash", not data)
    new_id = str(uuid4())
    store.attachments[new_id] = (wanted, data)
    return core.reply({"id": new_id, "size": len(data), "caption": caption}, 201)


@router.get("/attachments/{attachment_id}")
async def get_attachment(request: Request, attachment_id: str) -> Response:
    store = core.store_of(request)
    if not core.has_key(request) or store.has("key-alternative-refused"):
        core.need_bearer(request)
    ticket_id, data = store.attachments.get(core.uuid(attachment_id), (0, b""))
    if ticket_id not in store.tickets:
        raise HTTPException(404, "no such attachment")
    if store.has("download-as-text"):
        return Response(data, media_type="text/plain")
    return Response(data, media_type="application/octet-stream")
