"""Uses pyiceberg against the server whose URL is the argument."""

import sys

from pyiceberg.catalog.rest import RestCatalog
from pyiceberg.schema import Schema
from pyiceberg.types import LongType, NestedField, StringType


def main(url: str) -> None:
    catalog = RestCatalog("test", uri=url, token="test")
    # A text matches several variants of the `oneOf` for default values.
    state = NestedField(2, "state", StringType(), write_default="open")
    table = catalog.create_table(
        "shop.orders", Schema(NestedField(1, "id", LongType()), state)
    )
    assert table.schema().find_field("state").write_default == "open"
    assert catalog.list_tables("shop") == [("shop", "orders")]

    catalog.drop_table("shop.orders")
    assert catalog.list_tables("shop") == []


main(sys.argv[1])
