"""Calls the service at the URL in the argument with openapi-generator's Python client."""

import sys
from datetime import datetime

from openapi_client import (
    ApiClient,
    ApiException,
    Change,
    Configuration,
    DefaultApi,
    Lent,
)

api = DefaultApi(ApiClient(Configuration(host=sys.argv[1])))
for book_id in range(1, 5):
    try:
        print(api.borrow_book(book_id).serial)
    except ApiException as error:
        problem = error.data.actual_instance if error.status == 409 else error.data
        print(f"lent {problem.days}" if isinstance(problem, Lent) else problem.code)

after = datetime.fromisoformat("2026-03-01T10:00:00+02:00")
print(api.find_books(["a", "b"], "Ada", [1, 2], after).received)
print(api.tag_books(["a", "b"]).received)
print(api.change_books(Change(shelf="top")).received)
