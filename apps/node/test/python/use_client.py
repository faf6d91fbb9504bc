"""Uses the client that openapi.long.test.ts has generated. The argument is the URL of a node."""

import sys
from io import BytesIO

from quorate_client import Client
from quorate_client.api.keys import get_key, list_keys, remove_key, set_key
from quorate_client.api.node import get_status
from quorate_client.types import File

client = Client(base_url=sys.argv[1], raise_on_unexpected_status=True)
values = {"users/bytes": bytes(range(256)), "users/zoë": "héllo".encode()}

for key, value in values.items():
    written = set_key.sync(key, client=client, body=File(BytesIO(value)))
    assert get_key.sync(key, client=client, min_index=written.index).payload.read() == value

refusal = set_key.sync("users/zoë", client=client, body=File(BytesIO(b"")), if_none_match="*")
assert (refusal.code, refusal.index) == ("condition-failed", written.index)

assert [item.key for item in list_keys.sync(client=client, prefix="users/").items] == list(values)
assert remove_key.sync("users/bytes", client=client).existed
assert get_key.sync("users/bytes", client=client).code == "key-not-found"
assert get_status.sync(client=client).keys == 1
