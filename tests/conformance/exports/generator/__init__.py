"""Writes exports and trust bundles, good and bad. It validates nothing, and shares no code with an auditor."""
