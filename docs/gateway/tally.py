"""Adds 1 to the tutorial's tally 100 times. Usage: tally.py PORT..."""

import struct
import sys
import time

from hotpair_client import Client, Login

client = Client([("127.0.0.1", int(port)) for port in sys.argv[1:]], Login("alice"))
for _ in range(100):
    client.send(struct.pack("=q", 1))
    answer = client.receive()
    assert answer is not None
    print(f"{answer.number} answered, the tally is {struct.unpack('=q', answer.data)[0]}", flush=True)
    time.sleep(0.02)
client.close()
