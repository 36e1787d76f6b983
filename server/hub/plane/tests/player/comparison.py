"""Compares a received response with a recorded one, and describes each field that differs.

A recording has placeholders for values that change between runs. Comparing `"<uid-1>"` with `"7f3a"` binds `uid-1` to
`7f3a`, and from then on only that value matches. An attempt that may be discarded therefore works on a copy of the
bindings.
"""

from __future__ import annotations

import base64
import json
import re
from dataclasses import dataclass, replace

from client import Json, Response

PLACEHOLDER = re.compile(
    r"""<(
        (?:base64-of-)?
        (?: server | host | home | admin-token | timestamp | number | certificates | resourceVersion
          | (?: resourceVersion | listVersion | cluster-id | uid | identity-hash | suffix | continue | token ) -[\w-]+
        )
    )>""",
    re.VERBOSE,
)

# Placeholders that are never bound: any text of the right form matches.
WILDCARDS = {
    "timestamp": r"\d{4}-\d\d-\d\dT[\d:.]+Z",
    "number": r"\d+",
    "resourceVersion": r"\d+",
    "certificates": ".+",
    "base64-of-certificates": ".+",
}

VERSION_PREFIX = "resourceVersion-"

# kcp's own bookkeeping, which another server does not need.
IGNORED_KEYS = re.compile(
    r"""  (.*\.)?internal\.[a-z.]+/.*
        | experimental\.tenancy\.kcp\.io/owner
        | core\.kcp\.io/shard
        | tenancy\.kcp\.io/phase
        | bootstrap\.kcp\.io/create-only
        | storageVersionHash
        | serverAddressByClientCIDRs
    """,
    re.VERBOSE,
)

EXCERPT_LENGTH = 120


@dataclass
class Bindings:
    """The values of a scenario's placeholders, by name without the angle brackets."""

    values: dict[str, str]

    def copy(self) -> Bindings:
        return Bindings(dict(self.values))

    def adopt(self, other: Bindings) -> None:
        self.values.update(other.values)

    def substitute(self, value: Json) -> Json:
        """Replaces all placeholders, also in keys. Raises `KeyError` if one is not bound."""
        if isinstance(value, str):
            return PLACEHOLDER.sub(lambda found: self.values[found[1]], value)
        if isinstance(value, list):
            return [self.substitute(entry) for entry in value]
        if isinstance(value, dict):
            return {self.substitute(key): self.substitute(entry) for key, entry in value.items()}
        return value

    def match(self, recorded: str, received: str) -> bool:
        """Returns true if the strings match, and binds the new placeholders of `recorded`."""
        if recorded.startswith("<base64-of-token"):
            # A Secret holds the token encoded, and later requests send it decoded.
            recorded = recorded.replace("base64-of-", "")
            try:
                received = base64.b64decode(received).decode(errors="replace")
            except ValueError:
                return False
        captured = self._capture(recorded, received)
        if captured is None:
            return False
        for name, value in captured.items():
            if name.startswith(VERSION_PREFIX) and not self._keeps_version_order(name, value):
                return False
            self.values[name] = value
        return True

    def match_words(self, recorded: str, received: str) -> bool:
        """Returns true if the strings have the same words in any order. Binds nothing."""
        expected = PLACEHOLDER.sub(lambda found: self.values.get(found[1], ""), recorded)
        return sorted(re.findall(r"\w+", expected)) == sorted(re.findall(r"\w+", received))

    def _capture(self, recorded: str, received: str) -> dict[str, str] | None:
        """Returns the values of the new placeholders, or `None` if the rest of the text differs."""
        pattern = ""
        groups: dict[str, str] = {}
        # The parts alternate between literal text and the name of a placeholder.
        for index, part in enumerate(PLACEHOLDER.split(recorded)):
            if index % 2 == 0:
                pattern += re.escape(part)
            elif part in WILDCARDS:
                pattern += WILDCARDS[part]
            elif part in groups:
                pattern += f"(?P={groups[part]})"
            # Unrelated writes advance the version of a list, so it is bound again each time.
            elif part in self.values and not part.startswith("listVersion"):
                pattern += re.escape(self.values[part])
            else:
                groups[part] = f"group{index}"
                pattern += f"(?P<{groups[part]}>.+?)"
        found = re.fullmatch(pattern, received, re.DOTALL)
        return {name: found[group] for name, group in groups.items()} if found else None

    def _keeps_version_order(self, name: str, value: str) -> bool:
        """`resourceVersion-3` must be greater than `resourceVersion-2` and less than `resourceVersion-4`."""
        if not value.isdecimal():
            return False
        rank = int(name.removeprefix(VERSION_PREFIX))
        versions = {
            int(other.removeprefix(VERSION_PREFIX)): int(version)
            for other, version in self.values.items()
            if other.startswith(VERSION_PREFIX)
        }
        return all(
            version < int(value) if other_rank < rank else version > int(value)
            for other_rank, version in versions.items()
        )


@dataclass(frozen=True)
class Pairing:
    """The result of comparing a recorded entry of an unordered list with one candidate."""

    candidate: Json
    bindings: Bindings
    differences: list[str]


@dataclass(frozen=True)
class Comparison:
    """Applies the rules of one exchange. Its methods return a line for each difference, and add to `bindings`."""

    bindings: Bindings
    compare_text: bool
    unordered: bool
    partial: bool

    def compare_response(self, recorded: Json, received: Response) -> list[str]:
        differences = compare_status(recorded["status"], received)
        for name, value in recorded.get("headers", {}).items():
            values = value if isinstance(value, list) else [value]
            differences += self._compare_header(name, values, received.headers.get_all(name, []))
        if "body" in recorded and (isinstance(recorded["body"], (dict, list)) or self.compare_text):
            differences += self._compare_values(drop_ignored(recorded["body"]), drop_ignored(received.body), "")
        return differences

    def compare_events(self, recorded: list[Json], received: list[Json]) -> list[str]:
        expected = [event for event in recorded if not is_bookmark(event)]
        actual = [event for event in received if not is_bookmark(event)]
        # A server may send any number of bookmarks, so at most the last one counts.
        if any(is_bookmark(event) for event in recorded):
            expected += [event for event in recorded if is_bookmark(event)][-1:]
            actual += [event for event in received if is_bookmark(event)][-1:]
        return self._compare_lists(drop_ignored(expected), drop_ignored(actual), "events")

    def _compare_header(self, name: str, recorded: list[str], received: list[str]) -> list[str]:
        if name == "Warning" and not self.compare_text:
            matches = len(recorded) == len(received)
        else:
            matches = not replace(self, unordered=False)._compare_lists(recorded, received, name)
        return [] if matches else [f"header {name}: recorded {excerpt(recorded)}, got {excerpt(received)}"]

    def _compare_values(self, recorded: Json, received: Json, path: str) -> list[str]:
        if isinstance(recorded, dict) and isinstance(received, dict):
            return self._compare_objects(recorded, received, path)
        if isinstance(recorded, list) and isinstance(received, list):
            return self._compare_lists(recorded, received, path)
        if self._scalars_match(recorded, received):
            return []
        return [f"{path}: recorded {excerpt(recorded)}, got {excerpt(received)}"]

    def _compare_objects(self, recorded: dict[str, Json], received: dict[str, Json], path: str) -> list[str]:
        differences = []
        for key in recorded | received:
            # Programs act on the reason of a status or condition; its message is for people.
            if key == "message" and "reason" in recorded and not self.compare_text:
                continue
            field = f"{path}.{key}" if path else key
            if key not in recorded:
                if not self.partial and key != "managedFields":
                    differences.append(f"{field}: not recorded, got {excerpt(received[key])}")
            elif key not in received:
                differences.append(f"{field}: recorded {excerpt(recorded[key])}, missing")
            elif key == "managedFields":
                differences += self._compare_owners(recorded[key], received[key], field)
            else:
                differences += self._compare_values(recorded[key], received[key], field)
        return differences

    def _compare_owners(self, recorded: list[Json], received: list[Json], path: str) -> list[str]:
        owners = [{key: value for key, value in owner.items() if key != "time"} for owner in received]
        differences = replace(self, unordered=True, partial=False)._compare_lists(recorded, owners, path)
        return [f"{path}: other owners"] if differences else []

    def _compare_lists(self, recorded: list[Json], received: list[Json], path: str) -> list[str]:
        if len(recorded) != len(received):
            return [f"{path}: recorded {len(recorded)} entries, got {len(received)}"]
        if self.unordered:
            return self._compare_unordered(recorded, received, path)
        differences = []
        for index, entry in enumerate(recorded):
            differences += self._compare_values(entry, received[index], f"{path}[{index}]")
        return differences

    def _compare_unordered(self, recorded: list[Json], received: list[Json], path: str) -> list[str]:
        """Pairs each recorded entry with the remaining received entry that differs least from it."""
        remaining = list(received)
        differences = []
        for index, entry in enumerate(recorded):
            pairings = [self._try_pairing(entry, candidate, f"{path}[{index}]") for candidate in remaining]
            closest = min(pairings, key=lambda pairing: len(pairing.differences))
            remaining.remove(closest.candidate)
            self.bindings.adopt(closest.bindings)
            differences += closest.differences
        return differences

    def _try_pairing(self, recorded: Json, candidate: Json, path: str) -> Pairing:
        attempt = replace(self, bindings=self.bindings.copy())
        differences = attempt._compare_values(recorded, candidate, path)
        return Pairing(candidate, attempt.bindings, differences)

    def _scalars_match(self, recorded: Json, received: Json) -> bool:
        if recorded == "<number>" and type(received) is int:
            received = str(received)
        if isinstance(recorded, str) and isinstance(received, str):
            if self.bindings.match(recorded, received):
                return True
            # A sentence may enumerate the entries of an unordered list.
            return self.unordered and " " in recorded and self.bindings.match_words(recorded, received)
        # Python considers `1`, `1.0` and `True` equal.
        return type(recorded) is type(received) and bool(recorded == received)


def excerpt(value: Json) -> str:
    """Formats a value as JSON that is short enough for a report."""
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) < EXCERPT_LENGTH else text[: EXCERPT_LENGTH - 3] + "..."


def compare_status(recorded: int, received: Response) -> list[str]:
    if received.status == recorded:
        return []
    message = received.body.get("message") if isinstance(received.body, dict) else None
    explanation = f" ({message})" if isinstance(message, str) else ""
    return [f"status: recorded {recorded}, got {received.status}{explanation}"]


def drop_ignored(value: Json) -> Json:
    """Removes the ignored keys, and each property whose object becomes empty without them."""
    if isinstance(value, list):
        return [drop_ignored(entry) for entry in value]
    if not isinstance(value, dict):
        return value
    kept = {key: drop_ignored(entry) for key, entry in value.items() if not IGNORED_KEYS.fullmatch(key)}
    return {key: entry for key, entry in kept.items() if entry != {} or value[key] == {}}


def is_bookmark(event: dict[str, Json]) -> bool:
    return event.get("type") == "BOOKMARK"
