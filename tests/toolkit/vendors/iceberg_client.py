"""Uses pyiceberg against the server whose URL is the argument."""

import sys

from pyiceberg.catalog.rest import RestCatalog
from pyiceberg.schema import Schema
from pyiceberg.types import LongType, NestedField


def main(url: str) -> None:
    catalog = RestCatalog("test", uri=url, token="test")
    schema = Schema(NestedField(1, "id", LongType()))
    assert catalog.create_table("shop.orders", schema).schema() == schema
    assert catalog.list_tables("shop") == [("shop", "orders")]

    catalog.drop_table("shop.orders")
    assert catalog.list_tables("shop") == []


main(sys.argv[1])
