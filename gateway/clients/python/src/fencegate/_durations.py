"""Durations as the `fencegate` command takes them: `500ms`, `1h30m` or `PT30S`."""

import re
from fractions import Fraction

_UNITS = {
    "w|weeks?": 604_800_000,
    "d|days?": 86_400_000,
    "h|hrs?|hours?": 3_600_000,
    "m|mins?|minutes?": 60_000,
    "s|secs?|seconds?": 1000,
    "ms|msec|millis|milliseconds?": 1,
}
_PLAIN = "".join(rf"(?:(\d{{1,18}}(?:\.\d{{1,2}})?) *(?:{unit}) *)?" for unit in _UNITS)
# The empty groups stand for weeks and milliseconds.
_ISO = r"p()(?:(\d+)d)?(?:t(?=\d)(?:(\d+)h)?(?:(\d+)m)?(?:(\d+(?:[.,]\d{1,9})?)s)?)?()"


def milliseconds(text: str) -> int | None:
    """Returns None unless the text is a whole number of milliseconds."""
    match = re.fullmatch(_PLAIN, text.lower(), re.ASCII) or re.fullmatch(_ISO, text.lower(), re.ASCII)
    if not match or not any(match.groups()):
        return None
    parts = zip(match.groups(), _UNITS.values(), strict=True)
    total = sum(Fraction(number.replace(",", ".")) * unit for number, unit in parts if number)
    return int(total) if total == int(total) else None
