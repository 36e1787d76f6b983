"""Calls the service at the URL in the argument with openapi-python-client's client."""

import sys
from datetime import datetime

from library_client import Client
from library_client.api.default import borrow_book, change_books, find_books, tag_books
from library_client.models import Book, Change, Lent, TagBooksBody

client = Client(sys.argv[1])
for book_id in range(1, 5):
    result = borrow_book.sync(book_id, client=client)
    if isinstance(result, Book):
        print(result.serial)
    else:
        print(f"lent {result.days}" if isinstance(result, Lent) else result.code)

after = datetime.fromisoformat("2026-03-01T10:00:00+02:00")
query = {"tags": ["a", "b"], "author": "Ada", "ids": [1, 2], "after": after}
print(find_books.sync(client=client, **query).received)
print(tag_books.sync(client=client, body=TagBooksBody(["a", "b"])).received)
print(change_books.sync(client=client, body=Change("top")).received)
