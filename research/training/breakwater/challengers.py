"""
What was tried against the committee and is not in it: CNNs on Gramian angular fields. Each is fitted on a member's dates,
with its seed and calibration months, so that the net and its window alone differ.
candidates.py has the CNN and the Transformer that nodes can run.

To try another model:

1. Describe it here. It may read only what a node can compute. `npm run train` installs the packages and builds the data set.
2. Compare it on the three years before 2023-07. Do not choose by the test year. In research/training:
   .venv/bin/python walk_forward.py --dataset build/dataset --out build/walk.json --challengers
3. To have it judged beside the members, run `npm run train` with `--only challengers`, then `npm run evaluate` with
   `--challengers`. No node loads a challenger.
"""

from .members import MEMBERS

BASE = next(spec for spec in MEMBERS if spec["id"] == "scale-lstm-24h-10") | {"steps": 40, "stride": 6, "gaf": True}
CHALLENGERS = [
    BASE | {"id": "gaf-cnn", "title": "CNN on Gramian angular fields, no LSTM"},
    BASE | {"id": "gaf-cnn-lstm", "title": "CNN on Gramian angular fields beside an LSTM", "beside_lstm": True},
]


def entries(specs: list[dict]) -> list[tuple[int, dict]]:
    """Members, challengers or candidates, each with the number of the member whose dates and seed it has."""
    number = {tuple(spec["withheld"]): i for i, spec in enumerate(MEMBERS)}
    return [(number[tuple(spec["withheld"])], spec) for spec in specs]
