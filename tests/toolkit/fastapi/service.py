"""A FastAPI service whose ordinary responses depart from its own document. Prints its address.

With --document, it prints that document instead, which is `openapi.json`.
"""

import json
import socket
import sys
from collections.abc import AsyncIterable
from datetime import date, datetime, time, timedelta, timezone
from typing import Annotated
from uuid import UUID

import uvicorn
from fastapi import Cookie, FastAPI, Form, Response, UploadFile
from fastapi.sse import EventSourceResponse
from pydantic import BaseModel, HttpUrl

app = FastAPI(title="Kilns")


class Firing(BaseModel):
    id: UUID
    start: datetime
    day: date
    alarm: time
    length: timedelta
    link: HttpUrl
    note: str | None = None


FIRINGS = [
    Firing(
        id=UUID(int=number),
        start=start,
        day=start.date(),
        alarm=start.timetz(),
        length=length,
        link=link,
        note=note,
    )
    for number, (start, length, link, note) in enumerate(
        [
            (
                datetime(2025, 3, 1, 8, 30),
                timedelta(days=400),
                "https://example.com/a?f[x]=1",
                None,
            ),
            (
                datetime(2025, 3, 1, 8, 30, 0, 250),
                timedelta(hours=1, seconds=1.5),
                "https://example.com/a|b",
                "ü",
            ),
            (
                datetime(2025, 3, 1, 8, 30, tzinfo=timezone(timedelta(hours=1))),
                timedelta(seconds=-1),
                "https://example.com",
                "",
            ),
        ]
    )
]


@app.get("/firings")
def list_firings() -> list[Firing]:
    return FIRINGS


@app.post("/firings")
def find_firing(firing: Firing) -> int:
    """The position of a firing that equals this one in Python, or -1."""
    return FIRINGS.index(firing) if firing in FIRINGS else -1


@app.get("/lines")
async def stream_lines() -> AsyncIterable[Firing]:
    for firing in FIRINGS:
        yield firing


@app.get("/events", response_class=EventSourceResponse)
async def stream_events() -> AsyncIterable[Firing]:
    for firing in FIRINGS:
        yield firing


@app.post("/photos")
async def add_photo(
    title: Annotated[str, Form()], photo: UploadFile | None = None
) -> str:
    return (
        f"{title}: {photo.filename} {(await photo.read()).hex()}"
        if photo
        else f"{title}: no photo"
    )


@app.get(
    "/session",
    responses={200: {"headers": {"Set-Cookie": {"schema": {"type": "string"}}}}},
)
def get_session(
    response: Response, session: Annotated[str | None, Cookie()] = None
) -> str | None:
    response.set_cookie("seen", "1")
    return session


if "--document" in sys.argv:
    print(json.dumps(app.openapi(), indent=2))
else:
    listener = socket.create_server(("127.0.0.1", 0))
    print(f"listening on http://127.0.0.1:{listener.getsockname()[1]}", flush=True)
    uvicorn.Server(uvicorn.Config(app, log_level="warning")).run([listener])
