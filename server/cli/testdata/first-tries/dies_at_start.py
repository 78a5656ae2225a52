"""A service that fails before it listens, for a reason other than its port."""

raise ConnectionRefusedError("cannot reach Redis at 127.0.0.1:6379")
