"""Calls the service at the URL in the argument with openapi-python-client's client."""

import sys

from api_client import Client
from api_client.api.library_v_1_library import borrow_book
from api_client.models import Book

client = Client(sys.argv[1])
for book_id in range(1, 4):
    result = borrow_book.sync(book_id, client=client)
    if isinstance(result, Book):
        print(result.genre, result.serial)
    else:
        print(result.details[0]["reason"])
