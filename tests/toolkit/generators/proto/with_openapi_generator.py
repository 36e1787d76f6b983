"""Calls the service at the URL in the argument with openapi-generator's Python client."""

import sys

from openapi_client import ApiClient, ApiException, Configuration, LibraryV1LibraryApi

api = LibraryV1LibraryApi(ApiClient(Configuration(host=sys.argv[1])))
for book_id in range(1, 4):
    try:
        book = api.borrow_book(book_id)
        print(book.genre.actual_instance.value, book.serial.actual_instance)
    except ApiException as error:
        print(error.data.actual_instance.details[0].additional_properties["reason"])
