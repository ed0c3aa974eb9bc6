"""Client of the Calx exchange. Prices and money are exact decimals; amounts are whole lots."""

from calx.client import Client
from calx.errors import ApiError, CalxError, OutcomeUnknown

__all__ = ["ApiError", "CalxError", "Client", "OutcomeUnknown"]
