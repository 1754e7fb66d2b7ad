"""The subscriber of LateSubscriberIT. Usage: late_subscriber.py PORT

It builds the book of symbol 1, and prints it when another symbol changes.
"""

import struct
import sys

from hotpair_client import Client, Login, Position, QueryRefusedError

SYMBOL = 1
BUY = 1

client = Client([("127.0.0.1", int(sys.argv[1]))], Login("md"))
levels: dict[int, int] = {}  # a bid's price is negated
positions: list[Position] = []

try:
    client.query(b"", linearizable=True)
    sys.exit("an empty query was answered")
except QueryRefusedError as error:
    assert "QueryDepth" in str(error), error

side, price, is_last = BUY, 0, False
while not is_last:
    query = struct.pack("<4HqiB", 13, 10, 103, 1, price, SYMBOL, side)
    page, position = client.query_with_position(query)
    positions.append(position)
    is_last = bool(page[12])
    for price, quantity, side in struct.iter_unpack("<qqB", page[17:]):
        levels[-price if side == BUY else price] = quantity
assert len(positions) > 2 and positions[0].next_number > 4_000, positions
client.seek(positions[0])
print("joined", flush=True)

while output := client.receive(120):
    price, quantity, symbol, side = struct.unpack_from("<qqiB", output.data, 8)
    if symbol != SYMBOL:
        break
    levels[-price if side == BUY else price] = quantity
print({price: quantity for price, quantity in sorted(levels.items()) if quantity})
