"""Sends requests to the server under test and reads its responses."""

from __future__ import annotations

import json
import threading
import time
from contextlib import suppress
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException, HTTPMessage, HTTPResponse, HTTPSConnection
from typing import Any
from urllib.parse import urlsplit

Json = Any

REQUEST_TIMEOUT_SECONDS = 60
WATCH_TIMEOUT_SECONDS = 20


@dataclass(frozen=True)
class Request:
    method: str
    path: str
    headers: dict[str, str]
    body: Json = None


@dataclass(frozen=True)
class Response:
    """A body that is not JSON is kept as a string."""

    status: int
    headers: HTTPMessage
    body: Json = None


class Client:
    """Opens a connection for each request, so that an open watch blocks no other request."""

    def __init__(self, base_url: str) -> None:
        self.base_url = base_url.rstrip("/")
        self.url = urlsplit(self.base_url)
        if self.url.scheme not in ("http", "https") or not self.url.hostname:
            raise ValueError(f"expected a URL such as http://HOST:PORT, found {base_url}")

    def send(self, request: Request) -> Response:
        with self._open(request, REQUEST_TIMEOUT_SECONDS) as stream:
            text = stream.read().decode(errors="replace")
        try:
            body = json.loads(text)
        except ValueError:
            body = text
        return Response(stream.status, stream.headers, body)

    def watch(self, request: Request) -> Watch:
        return Watch(self._open(request, WATCH_TIMEOUT_SECONDS))

    def _open(self, request: Request, timeout: float) -> HTTPResponse:
        connect = HTTPSConnection if self.url.scheme == "https" else HTTPConnection
        connection = connect(self.url.netloc, timeout=timeout)
        body = None if request.body is None else json.dumps(request.body)
        connection.request(request.method, self.url.path + request.path, body, request.headers)
        return connection.getresponse()


class Watch:
    """Collects the events of a streamed response in the background."""

    def __init__(self, stream: HTTPResponse) -> None:
        self.response = Response(stream.status, stream.headers)
        self.events: list[Json] = []
        self._reader = threading.Thread(target=self._read_events, args=(stream,), daemon=True)
        self._reader.start()

    def wait_for_events(self, count: int, seconds: float) -> None:
        """Returns once there are `count` events in all, the stream has ended, or the time is up."""
        deadline = time.monotonic() + seconds
        while len(self.events) < count and self._reader.is_alive() and time.monotonic() < deadline:
            time.sleep(0.02)

    def ends_within(self, seconds: float) -> bool:
        self._reader.join(seconds)
        return not self._reader.is_alive()

    def _read_events(self, stream: HTTPResponse) -> None:
        # If the stream breaks, the comparison reports the missing events.
        with stream, suppress(OSError, ValueError, HTTPException):
            for line in stream:
                if line.strip():
                    self.events.append(json.loads(line))
