"""
A CNN and a Transformer that any node can run, and that a DAO may seat. Each has the prior, the dates and the seed of one
LSTM, so that only the network and its window differ from that member.

The sizes were chosen on the three years before 2023-07: of each kind, the trial with the best mean. In research/training:
    .venv/bin/python walk_forward.py --dataset build/dataset --out build/walk.json --candidates

On 2026-12-31 it printed these mean gains in per cent, in the order of TRIALS. Each is from a single seed.
    CNN          1.24, 1.20, 0.66, 1.34    its prior alone 1.22, its LSTM 1.96
    Transformer  1.17, 1.32, 1.18, 1.11    its prior alone 0.88, its LSTM 1.66
"""

from .members import MEMBERS


def borrow_recipe(member: str) -> dict:
    """What a candidate shares with the member whose place it would take."""
    spec = next(spec for spec in MEMBERS if spec["id"] == member)
    return {key: spec[key] for key in ("prior", "prior_inputs", "inputs", "dropout", "withheld")}


CNN = borrow_recipe("conv-lstm-6h-40") | {"network": "cnn"}
TRANSFORMER = borrow_recipe("attention-24h-10") | {"network": "transformer", "heads": 2}

TRIALS = {
    "cnn-24h-8": CNN | {"steps": 10, "stride": 24, "kernel": 2, "units": 8},
    "cnn-24h-16": CNN | {"steps": 10, "stride": 24, "kernel": 2, "units": 16},
    "cnn-6h-8": CNN | {"steps": 40, "stride": 6, "kernel": 4, "units": 8},
    "cnn-6h-short-8": CNN | {"steps": 20, "stride": 6, "kernel": 4, "units": 8},
    "transformer-24h-8": TRANSFORMER | {"steps": 10, "stride": 24, "layers": 1, "units": 8},
    "transformer-24h-16": TRANSFORMER | {"steps": 10, "stride": 24, "layers": 1, "units": 16},
    "transformer-24h-deep-8": TRANSFORMER | {"steps": 10, "stride": 24, "layers": 2, "units": 8},
    "transformer-12h-8": TRANSFORMER | {"steps": 20, "stride": 12, "layers": 1, "units": 8},
}

CANDIDATES = [
    TRIALS["cnn-6h-short-8"] | {"id": "gramian-cnn", "title": "CNN on Gramian angular fields of five days, on a HAR prior"},
    TRIALS["transformer-24h-16"] | {
        "id": "cross-asset-transformer",
        "title": "Transformer over nine days of the asset and of the mean of bitcoin and ether, on a scale prior",
    },
]
