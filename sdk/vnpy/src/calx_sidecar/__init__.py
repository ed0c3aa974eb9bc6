"""Runs any vn.py gateway for `calx maker` and `calx broker`, which start it and exchange JSON lines with it."""
