"""State, credentials, responses and input checks that the operations share."""

import calendar
import json
import re
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any, NoReturn

from fastapi import HTTPException, Request, Response
from starlette.datastructures import FormData

Json = dict[str, Any]


@dataclass
class Store:
    """The faults and the data of one variant."""

    faults: frozenset[str]
    projects: dict[str, Json] = field(default_factory=dict)
    tickets: dict[int, Json] = field(default_factory=dict)
    ticket_cache: dict[int, Json] = field(default_factory=dict)
    comments: dict[int, int] = field(default_factory=dict)
    attachments: dict[str, tuple[int, bytes]] = field(default_factory=dict)
    last_ticket: int = 738_204_100

    def has(self, fault: str) -> bool:
        return fault in self.faults

    def crash(self, fault: str, when: object) -> None:
        """Raise an unhandled error if the fault is on and its condition holds."""
        if when and self.has(fault):
            raise RuntimeError(fault)

    def project(self, project_id: str) -> Json:
        if project_id not in self.projects:
            raise HTTPException(404, "no such project")
        return self.projects[project_id]

    def ticket(self, ticket_id: int) -> Json:
        if ticket_id not in self.tickets:
            raise HTTPException(404, "no such ticket")
        return self.tickets[ticket_id]

    def tickets_of(self, project_id: str) -> list[Json]:
        return [t for t in self.tickets.values() if t["projectId"] == project_id]


def store_of(request: Request) -> Store:
    store: Store = request.scope["store"]
    return store


def reply(
    body: object,
    status: int = 200,
    headers: dict[str, str] | None = None,
    media: str = "application/json",
) -> Response:
    return Response(json.dumps(body), status, headers, media)


def has_key(request: Request) -> bool:
    return request.headers.get("x-api-key") == "planted-key"


def need_bearer(request: Request, *, any_token: bool = False) -> None:
    scheme, _, token = request.headers.get("authorization", "").partition(" ")
    if scheme.lower() != "bearer" or not (any_token or token == "planted-token"):
        raise HTTPException(401, "bad token", {"WWW-Authenticate": "Bearer"})


def refuse(detail: str) -> NoReturn:
    raise HTTPException(400, detail)


def text(value: object, low: int, high: int) -> str:
    if not isinstance(value, str) or not low <= len(value) <= high:
        refuse(f"expected a string of {low} to {high} characters")
    return value


def matching(value: object, pattern: str) -> str:
    if not isinstance(value, str) or not re.fullmatch(pattern, value):
        refuse(f"expected a string that matches {pattern}")
    return value


def one_of(value: object, choices: Collection[str]) -> str:
    if not isinstance(value, str) or value not in choices:
        refuse(f"expected one of {', '.join(choices)}")
    return value


def number(value: object, low: int, high: int) -> float:
    if isinstance(value, bool) or not isinstance(value, int | float):
        refuse("expected a number")
    if not low <= value <= high:
        refuse(f"expected a number from {low} to {high}")
    return value


def integer(value: object, low: int, high: int) -> int:
    checked = number(value, low, high)
    if checked != int(checked):
        refuse("expected an integer")
    return int(checked)


def digits(value: str, low: int, high: int) -> int:
    return integer(int(matching(value, "-?[0-9]{1,30}")), low, high)


def uuid(value: object) -> str:
    return matching(value, "(?ai)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}").lower()


def date(value: object, *, any_day: bool = False) -> str:
    checked = matching(value, "[0-9]{4}-[0-9]{2}-[0-9]{2}")
    year, month, day = map(int, checked.split("-"))
    if not any_day:
        integer(month, 1, 12)
        integer(day, 1, calendar.monthrange(year or 2000, month)[1])
    return checked


def members(value: object, required: str, optional: str, *, lax: bool = False) -> Json:
    """Check an object against two space-separated lists of property names."""
    if not isinstance(value, dict):
        refuse("expected an object")
    for name in required.split():
        if name not in value:
            refuse(f"{name} is required")
    if not lax and set(value) - {*required.split(), *optional.split()}:
        refuse("unknown property")
    return value


def query(request: Request, name: str, default: str) -> str:
    values = request.query_params.getlist(name)
    if len(values) > 1:
        refuse(f"{name} is repeated")
    return values[0] if values else default


def need_media(request: Request, media: str) -> None:
    given = request.headers.get("content-type", "").partition(";")[0].strip()
    if given.lower() != media:
        raise HTTPException(415 if given else 400, f"expected a body of {media}")


async def json_body(request: Request, *, crash: bool = False) -> object:
    need_media(request, "application/json")
    try:
        return json.loads((await request.body()).decode(), parse_constant=refuse)
    except (ValueError, RecursionError):
        if crash:
            raise
        refuse("malformed JSON")


async def form_body(request: Request, media: str, names: str) -> FormData:
    need_media(request, media)
    try:
        form = await request.form()
    except ValueError:
        refuse("malformed form")
    for name in names.split():
        if len(form.getlist(name)) > 1:
            refuse(f"{name} is repeated")
    return form
