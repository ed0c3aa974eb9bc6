"""Answers rows of numbers by what independent libraries make of them.

Usage: judge.py QUESTION INPUT.csv OUTPUT.csv; a line of the input is one case, and so is one of the output.
"""
import sys
from importlib import import_module

question, source, target = sys.argv[1:]
# The quickest to load come first; the others take seconds, so they are loaded only when asked.
modules = map(import_module, ("quantlib_questions", "statsmodels_questions", "arch_questions"))
answer = next(module.QUESTIONS[question] for module in modules if question in module.QUESTIONS)
with open(source) as cases, open(target, "w") as answers:
    for line in cases:
        figures = answer(*(float(cell) for cell in line.split(",")))
        answers.write(",".join(repr(float(figure)) for figure in figures) + "\n")
