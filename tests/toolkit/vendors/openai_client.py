"""Uses OpenAI's Python package against the server whose URL is the argument."""

import sys
from typing import Any

from openai import OpenAI


def main(url: str) -> None:
    chats: Any = OpenAI(
        base_url=f"{url}/v1", api_key="test", max_retries=0
    ).chat.completions
    messages: list[Any] = [{"role": "user", "content": "Hello"}]
    reply = (
        chats.create(model="counter", messages=messages, tools=None).choices[0].message
    )
    assert reply.content == "1", reply

    # The reply goes back with `null` for each property that it lacks.
    messages += [reply.model_dump(), {"role": "user", "content": "Again"}]
    reply = chats.create(model="counter", messages=messages).choices[0].message
    assert reply.content == "3", reply


main(sys.argv[1])
