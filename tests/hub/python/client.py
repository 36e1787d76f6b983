"""Calls the tools in `provider.py` through the hub. Usage: client.py URL TOKEN"""

import sys

import anyio
import httpx2
from mcp import Client
from mcp.client.streamable_http import streamable_http_client
from mcp_types import ElicitResult

URL, TOKEN = sys.argv[1:]


async def answer(_context, question):
    assert question.message == "The `shop` provider asks: Why delete it?", question
    return ElicitResult(action="accept", content={"reason": "unused"})


def connect(mode):
    headers = {"authorization": f"Bearer {TOKEN}"}
    http = httpx2.AsyncClient(headers=headers, timeout=120, trust_env=False)
    transport = streamable_http_client(URL, http_client=http)
    return Client(transport, mode=mode, elicitation_callback=answer)


async def expect(client, tool, arguments, text):
    result = await client.call_tool(tool, arguments)
    assert result.content[0].text == text, result


async def cancel_running_tool(client):
    with anyio.CancelScope() as scope:

        async def cancel(*_progress):
            scope.cancel()

        await client.call_tool("shop__run_forever", progress_callback=cancel)


async def main():
    async with connect("legacy") as client:
        await expect(client, "shop__locate", {"region": "eu"}, "eu")

    async with connect("auto") as client:
        await client.list_tools()
        await expect(client, "shop__locate", {"region": "eu"}, "eu")
        await expect(client, "shop__delete", {}, "deleted: unused")
        await cancel_running_tool(client)
        await expect(client, "shop__wait_until_stopped", {}, "stopped")


anyio.run(main)
