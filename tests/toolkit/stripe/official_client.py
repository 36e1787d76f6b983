"""Uses Stripe's Python package against the server whose address is the argument."""

import sys

import stripe

client = stripe.StripeClient("sk_test_123", base_addresses={"api": sys.argv[1]}, max_network_retries=0).v1

customer = client.customers.create({"name": "Ada", "metadata": {"order": "7"}, "address": {"city": "London"}})
assert customer.object == "customer" and customer.id.startswith("cus_"), customer
assert client.customers.retrieve(customer.id, {"expand": ["default_source"]}).object == "customer"
assert client.customers.update(customer.id, {"email": "ada@example.com"}).object == "customer"
assert client.customers.delete(customer.id).deleted is True

customers = client.customers.list({"limit": 1, "created": {"gte": 1}})
assert customers.object == "list" and [one.object for one in customers.data] == ["customer"], customers
assert client.customers.search({"query": "name:'Ada'"}).object == "search_result"

payment = client.payment_intents.create(
    {"amount": 100, "currency": "eur", "payment_method_types": ["card"]}, {"idempotency_key": "1"}
)
assert (payment.object, payment.amount, payment.currency) == ("payment_intent", 100, "eur"), payment
assert client.payment_intents.confirm(payment.id, {"payment_method": "pm_card_visa"}).object == "payment_intent"

items = [{"price": "price_1", "quantity": 2}, {"price": "price_2", "quantity": 1}]
subscription = client.subscriptions.create({"customer": customer.id, "items": items})
assert subscription.object == "subscription" and subscription["items"].data, subscription

# The mock server rejects keys that do not look like test keys.
try:
    stripe.StripeClient("wrong", base_addresses={"api": sys.argv[1]}).v1.customers.list()
except stripe.AuthenticationError as error:
    assert error.http_status == 401 and "testmode" in error.user_message, error
else:
    raise AssertionError("a wrong key is accepted")
