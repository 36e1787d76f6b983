"""Plays recorded scenarios of kcp against a server and prints every field that differs."""

from __future__ import annotations

import argparse
import json
import random
import re
import sys
import time
from dataclasses import dataclass
from http.client import HTTPException
from pathlib import Path

from client import Client, Json, Request
from comparison import Bindings, Comparison, excerpt

POLL_SECONDS = 0.25
WORKSPACE_READY_SECONDS = 60
EVENT_SECONDS = 5
# A server may send the headers of a watch before it subscribes to changes.
WATCH_START_SECONDS = 0.2
# How long a watch may stay open after its `timeoutSeconds`.
WATCH_GRACE_SECONDS = 3
# From this `timeoutSeconds` on, the player waits for the recorded events instead of the end of the watch.
LONG_WATCH_SECONDS = 60


class Options(argparse.Namespace):
    recordings: Path
    base_url: str
    admin_token: str
    scenarios: list[str]
    wait: float
    text: bool


@dataclass(frozen=True)
class Outcome:
    exchange: str
    differences: list[str]


class Player:
    """Plays one scenario in a new workspace below `root`, its home."""

    def __init__(self, options: Options) -> None:
        self._options = options
        self._client = Client(options.base_url)
        self._home = "play" + "".join(random.choices("bcdfghjkmnpqrstvwxz", k=8))
        self._outcomes: list[Outcome] = []
        self._bindings = Bindings(
            {
                "server": self._client.base_url,
                "host": self._client.url.netloc,
                "admin-token": options.admin_token,
                "home": self._home,
            }
        )

    def play_scenario(self, scenario: Json) -> list[Outcome]:
        self._bindings.values["cluster-id-home"] = self._create_workspace("root", self._home)
        try:
            for name in scenario["workspaces"]:
                self._bindings.values[f"cluster-id-{name}"] = self._create_workspace(f"root:{self._home}", name)
            for exchange in scenario["exchanges"]:
                self._play_exchange(exchange)
        finally:
            self._send_as_admin("DELETE", f"{workspaces_path('root')}/{self._home}")
        return self._outcomes

    def _play_exchange(self, exchange: Json) -> None:
        recorded = exchange["request"]
        try:
            request = Request(**self._bindings.substitute(recorded))
        except KeyError as placeholder:
            differences = [f"not sent: nothing earlier gave {placeholder}"]
        else:
            play = self._play_watch if "events" in exchange["response"] else self._play_request
            differences = play(exchange, request)
        self._outcomes.append(Outcome(exchange["name"], differences))

    def _play_request(self, exchange: Json, request: Request) -> list[str]:
        deadline = time.monotonic() + (self._options.wait if exchange.get("eventually") else 0)
        while True:
            # Only the last attempt binds placeholders: earlier responses show a state that has passed.
            attempt = self._comparison(exchange, self._bindings.copy())
            differences = attempt.compare_response(exchange["response"], self._client.send(request))
            if not differences or time.monotonic() >= deadline:
                self._bindings.adopt(attempt.bindings)
                return differences
            time.sleep(POLL_SECONDS)

    def _play_watch(self, exchange: Json, request: Request) -> list[str]:
        recorded = exchange["response"]
        watch = self._client.watch(request)
        time.sleep(WATCH_START_SECONDS)
        for inner in exchange.get("during", []):
            watch.wait_for_events(inner.get("after_events", 0), EVENT_SECONDS)
            self._play_exchange(inner)

        comparison = self._comparison(exchange, self._bindings)
        differences = comparison.compare_response(recorded, watch.response)
        timeout = timeout_seconds(request)
        if timeout >= LONG_WATCH_SECONDS:
            watch.wait_for_events(len(recorded["events"]), EVENT_SECONDS)
        elif not watch.ends_within(timeout + WATCH_GRACE_SECONDS):
            differences.append("the server did not end the watch")
        return differences + comparison.compare_events(recorded["events"], list(watch.events))

    def _comparison(self, exchange: Json, bindings: Bindings) -> Comparison:
        return Comparison(
            bindings,
            compare_text=self._options.text,
            unordered=exchange.get("unordered", False),
            partial=exchange.get("partial", False),
        )

    def _create_workspace(self, parent: str, name: str) -> str:
        """Waits until the new workspace is ready, and returns the id of its logical cluster."""
        manifest = {
            "apiVersion": "tenancy.kcp.io/v1alpha1",
            "kind": "Workspace",
            "metadata": {"name": name},
            "spec": {"type": {"name": "universal", "path": "root"}},
        }
        self._send_as_admin("POST", workspaces_path(parent), manifest)
        deadline = time.monotonic() + WORKSPACE_READY_SECONDS
        while True:
            workspace = self._send_as_admin("GET", f"{workspaces_path(parent)}/{name}")
            status = workspace.get("status", {}) if isinstance(workspace, dict) else {}
            # In an error response, `status` is the string "Failure".
            if not isinstance(status, dict) or time.monotonic() >= deadline:
                raise ValueError(f"workspace {parent}:{name} does not become ready: {excerpt(workspace)}")
            if status.get("phase") == "Ready":
                return str(workspace["spec"]["cluster"])
            time.sleep(POLL_SECONDS)

    def _send_as_admin(self, method: str, path: str, body: Json = None) -> Json:
        headers = {"Authorization": f"Bearer {self._options.admin_token}", "Content-Type": "application/json"}
        return self._client.send(Request(method, path, headers, body)).body


def main() -> int:
    options = parse_options()
    outcomes: list[Outcome] = []
    for file in scenario_files(options):
        try:
            played = Player(options).play_scenario(json.loads(file.read_bytes()))
        except (OSError, HTTPException, ValueError) as error:
            sys.exit(f"cannot play {file}: {error}")
        print_scenario(file.stem, played)
        outcomes += played
    differing = [outcome for outcome in outcomes if outcome.differences]
    fields = sum(len(outcome.differences) for outcome in differing)
    print(f"in all: {len(differing)} of {len(outcomes)} exchanges differ, in {fields} fields")
    return 1 if differing else 0


def parse_options() -> Options:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("recordings", type=Path, help="folder with a JSON file for each scenario")
    parser.add_argument("base_url", help="URL of the server, without /clusters/...")
    parser.add_argument("admin_token", help="bearer token of the administrator")
    parser.add_argument("scenarios", nargs="*", default=[], help="file names without .json (default: all)")
    parser.add_argument("--wait", type=float, default=30, help="seconds to repeat `eventually` requests (default: 30)")
    parser.add_argument("--text", action="store_true", help="also compare messages, warnings and plain-text bodies")
    return parser.parse_args(namespace=Options())


def scenario_files(options: Options) -> list[Path]:
    named = [options.recordings / f"{name}.json" for name in options.scenarios]
    files = named or sorted(options.recordings.glob("*.json"))
    if not files:
        sys.exit(f"found no recordings (*.json) in {options.recordings}")
    return files


def print_scenario(name: str, outcomes: list[Outcome]) -> None:
    differing = [outcome for outcome in outcomes if outcome.differences]
    print(f"{name}: {len(differing)} of {len(outcomes)} exchanges differ")
    for outcome in differing:
        print(f"  {outcome.exchange}")
        for difference in outcome.differences:
            print(f"    {difference}")
    sys.stdout.flush()


def workspaces_path(parent: str) -> str:
    return f"/clusters/{parent}/apis/tenancy.kcp.io/v1alpha1/workspaces"


def timeout_seconds(request: Request) -> int:
    found = re.search(r"timeoutSeconds=(\d+)", request.path)
    return int(found[1]) if found else 0


if __name__ == "__main__":
    sys.exit(main())
