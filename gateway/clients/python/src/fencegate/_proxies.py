"""The proxies of a URL, and those that its cluster has reported."""

from typing import Any

from ._url import Address, address_of

_LISTED_MAX = 16  # A resize from five hosts to five others has ten.


class Proxies:
    """Behind a load balancer or NAT, a reported address may be silent or lack a certificate.

    So it is only a spare, which no command waits for, until it has responded once. Runs on the reactor.
    """

    def __init__(self, url: list[Address]) -> None:
        self.order = url
        self.current = url[0]
        self._index = 0
        self._url = url
        self._cluster: bytes | None = None
        self._version = -1
        self._listed: list[Address] = []
        self._proven: list[Address] = []
        self._once_listed: set[Address] = set()  # If the cluster no longer lists one of the URL's, it is a spare.

    def spares(self) -> list[Address]:
        return [address for address in dict.fromkeys(self._listed + self._url) if address not in self.order]

    def advance(self) -> None:
        self._index = (self._index + 1) % len(self.order)
        self.current = self.order[self._index]

    def on_responded(self, spare: Address, *, is_chosen: bool) -> None:
        if is_chosen:
            self.current = spare
        if spare in self._listed and spare not in self._url + self._proven:
            self._proven.append(spare)
        self._update_order()

    def on_hosts(self, reply: Any) -> None:
        """Takes a reply to `FG.HOSTS`, unless it is an error, of another cluster, or older."""
        match reply:
            case [bytes(cluster), int(version), list(texts)] if self._cluster in (None, cluster):
                try:
                    addresses = [address_of(text.decode("ascii")) for text in texts[:_LISTED_MAX]]
                except (AttributeError, ValueError):
                    return
            case _:
                return
        if version < self._version:
            return
        # Proxies with the same version may each know only a part.
        known = self._listed if version == self._version else []
        self._cluster, self._version = cluster, version
        self._listed = list(dict.fromkeys(addresses + known))[:_LISTED_MAX]
        self._once_listed.update(address for address in self._url if address in self._listed)
        self._proven = [address for address in self._proven if address in self._listed]
        self._update_order()

    def _update_order(self) -> None:
        remaining = [address for address in self._url if address in self._listed or address not in self._once_listed]
        self.order = remaining + self._proven or self._url
        if self.order[self._index : self._index + 1] != [self.current]:
            self._index = self.order.index(self.current) if self.current in self.order else -1
