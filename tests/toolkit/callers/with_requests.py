"""Calls the server of `constructs/callers.yaml`, whose URL is the argument."""

import json
import sys

import requests

URL = f"{sys.argv[1]}/tasks"


def report(call: str, sent: object, response: requests.Response) -> None:
    outcome = {"status": response.status_code, "received": response.json()}
    print(json.dumps({"call": call, "sent": sent, **outcome}))


def main() -> None:
    session = requests.Session()
    session.trust_env = False

    page = {"size": 5, "sort": ["a", "b"]}
    lists = {"ids": [1, 2], "states": ["open", "done"], "tags": ["a b", "c,d"]}
    for name, value in {**lists, "page": page, "filter": page}.items():
        query = {name: value}
        report(f"query {name}", query, session.get(URL, params=query))
    report("query exploded", {"page": page}, session.get(URL, params=page))
    brackets = {f"filter[{name}]": value for name, value in page.items()}
    report("query brackets", {"filter": page}, session.get(URL, params=brackets))

    meta = {"owner": "123", "count": 4}
    names = ["a.txt", "b.txt"]
    files = [("files", (name, b"content")) for name in names]
    bodies = [
        ("labels", {"labels": ["a b", "c,d"]}, None),
        # Of a dictionary, requests sends only the keys.
        ("meta", {"meta": meta}, None),
        ("crew", {"crew": [meta, meta]}, None),
        ("meta JSON", {"meta": meta}, {"meta": json.dumps(meta)}),
        ("crew JSON", {"crew": [meta, meta]}, {"crew": [json.dumps(meta)] * 2}),
        ("brackets", {"meta": meta}, {"meta[owner]": "123", "meta[count]": 4}),
    ]
    for call, sent, encoded in bodies:
        data = encoded or sent
        report(f"form {call}", sent, session.post(URL, data=data))
        response = session.put(URL, data=data, files=files)
        report(f"parts {call}", {**sent, "files": names}, response)


main()
