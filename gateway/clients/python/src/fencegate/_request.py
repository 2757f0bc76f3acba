"""The checked arguments of an acquire."""

from dataclasses import dataclass, field
from time import monotonic

TTL_MIN = 0.05
TIME_MAX = 86400


def check_seconds(name: str, value: float, least: float, most: float = TIME_MAX) -> None:
    if isinstance(value, bool) or not isinstance(value, int | float):
        raise TypeError(f"{name} must be a number of seconds: {name}={value!r}")
    if not least <= value <= most:
        raise ValueError(f"{name} must be from {least} to {most} seconds: {name}={value}")


@dataclass
class LockRequest:
    name: str
    ttl: float
    timeout: float | None = None
    minimum_hold: float = 0
    renew: bool = True
    is_leader: bool = False
    called_at: float = field(default_factory=monotonic)

    def __post_init__(self) -> None:
        if not isinstance(self.name, str) or not isinstance(self.renew, bool):
            raise TypeError(f"The name must be str, and renew bool: name={self.name!r} renew={self.renew!r}")
        self.name.encode()  # It refuses a lone surrogate.
        check_seconds("ttl", self.ttl, TTL_MIN)
        check_seconds("minimum_hold", self.minimum_hold, 0)
        if self.timeout is not None:
            check_seconds("timeout", self.timeout, 0, float("inf"))

    @property
    def first_ttl(self) -> float:
        """It covers the minimum hold time, which thus outlasts the holder's death."""
        return max(self.ttl, self.minimum_hold)
