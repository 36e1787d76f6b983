"""A provider's MCP server, written with the official library."""

import socket
from typing import Annotated

import anyio
import uvicorn
from mcp.server.mcpserver import Context, Elicit, MCPServer, Resolve
from pydantic import BaseModel, Field

server = MCPServer("shop")
stopped = anyio.Event()


class Confirmation(BaseModel):
    reason: str


def confirm() -> Elicit[Confirmation]:
    return Elicit("Why delete it?", Confirmation)


@server.tool()
def delete(confirmation: Annotated[Confirmation, Resolve(confirm)]) -> str:
    return f"deleted: {confirmation.reason}"


@server.tool()
def locate(
    region: Annotated[str, Field(json_schema_extra={"x-mcp-header": "Region"})],
) -> str:
    return region


@server.tool()
async def run_forever(context: Context) -> None:
    try:
        while True:
            await context.report_progress(anyio.current_time())
            await anyio.sleep(0.1)
    finally:
        stopped.set()


@server.tool()
async def wait_until_stopped() -> str:
    await stopped.wait()
    return "stopped"


listener = socket.create_server(("127.0.0.1", 0))
print(f"listening on http://127.0.0.1:{listener.getsockname()[1]}", flush=True)
uvicorn.Server(uvicorn.Config(server.streamable_http_app(), access_log=False)).run(
    [listener]
)
