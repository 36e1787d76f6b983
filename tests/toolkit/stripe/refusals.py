"""Sends requests that the server refuses by itself. Its address is the argument."""

import sys
from typing import Any

import stripe

client = stripe.StripeClient(
    "sk_test_123", base_addresses={"api": sys.argv[1]}, max_network_retries=0
).v1


def refusal(parameters: Any, headers: dict[str, str]) -> stripe.StripeError:
    try:
        client.customers.list(parameters, {"headers": headers})
    except stripe.StripeError as error:
        return error
    raise AssertionError("the request is accepted")


invalid = refusal({"limit": "many"}, {})
assert isinstance(invalid, stripe.InvalidRequestError), repr(invalid)
assert invalid.user_message == "query parameter `limit` must be a number", repr(invalid)

anonymous = refusal({}, {"Authorization": ""})
assert isinstance(anonymous, stripe.AuthenticationError), repr(anonymous)
assert anonymous.user_message == "the request has no valid credentials", repr(anonymous)
