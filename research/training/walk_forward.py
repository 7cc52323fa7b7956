"""
python walk_forward.py --dataset FOLDER --out FILE [--challengers] [--candidates] [--only ID ...]

What the committee and the candidates were chosen by. Each specification is fitted before and tested on three years, 2020-07
to 2023-06; the test year is not read. Printed per fall of 5, 8 and 12 %: Brier and log loss against the HAR prior on five
volatilities (per cent, positive is better), PR-AUC; then per year mean probability over base rate, and QLIKE. The last
number is the mean of all Brier and log improvements.
"""

import argparse
import json
from dataclasses import dataclass
from pathlib import Path

import numpy as np
import torch

from breakwater import panel as panels
from breakwater.candidates import TRIALS
from breakwater.challengers import CHALLENGERS
from breakwater.fit import forecast, start_net, train_net
from breakwater.folds import EMBARGO_HOURS, WALK_FORWARD, between, seconds
from breakwater.logistic import sigmoid
from breakwater.members import MEMBERS
from breakwater.panel import GRID_BPS, HOUR, Panel
from breakwater.scores import brier, log_loss, pr_auc, qlike

REFERENCE = {"prior": "har", "prior_inputs": "volatility", "inputs": "all", "steps": 1, "stride": 1, "units": 1,
             "pooling": "last", "dropout": 0.0}
PRIORS = [REFERENCE | {"id": f"{kind} prior, {inputs}", "prior": kind, "prior_inputs": inputs}
          for kind in ("har", "scale") for inputs in ("volatility", "wide")]
JUDGED = (500, 800, 1200)
QLIKE_CAP = 3.5  # as in training: one crash does not own a year
LONGEST_WINDOW = 240
EVALUATE_EVERY = 3


@dataclass(frozen=True)
class Fold:
    start: str
    end: str
    train: np.ndarray
    test: np.ndarray


def folds(panel: Panel) -> list[Fold]:
    usable = panel.usable(LONGEST_WINDOW)
    result = []
    for start, end in WALK_FORWARD:
        before = usable & (panel.hour < seconds(start) - EMBARGO_HOURS * HOUR)
        inside = usable & between(panel, start, end) & (panel.hour // HOUR % EVALUATE_EVERY == 0)
        result.append(Fold(start, end, np.flatnonzero(before), np.flatnonzero(inside)))
    return result


@dataclass(frozen=True)
class Trial:
    """Probabilities [rows, grid] and log variances [rows] of one specification on one fold."""

    probability: np.ndarray
    log_variance: np.ndarray


def run(panel: Panel, spec: dict, fold: Fold, seed: int) -> Trial:
    found = forecast(train_net(panel, spec, fold.train, seed), panel, fold.test, spec)
    return Trial(sigmoid(found.day), found.log_variance)


def run_prior(panel: Panel, spec: dict, fold: Fold) -> Trial:
    prior = start_net(panel, spec, fold.train, 0).prior
    with torch.no_grad():
        day, _, variance = prior(torch.from_numpy(panel.features[fold.test]))
    return Trial(sigmoid(day.numpy().astype(np.float64)), variance.numpy()[:, 0].astype(np.float64))


def judge(panel: Panel, fold: Fold, trial: Trial, reference: Trial) -> dict:
    """Improvements in per cent over the reference (positive is better), PR-AUC and mean over base rate, per fall."""
    events = panel.events(fold.test).astype(np.float64)
    result: dict = {}
    for fall in JUDGED:
        k = GRID_BPS.index(fall)
        p, q, y = trial.probability[:, k], reference.probability[:, k], events[:, k]
        result[str(fall)] = {
            "brier": 100.0 * (1.0 - brier(p, y) / brier(q, y)),
            "log": 100.0 * (1.0 - log_loss(p, y) / log_loss(q, y)),
            "prAuc": pr_auc(p, y),
            "meanOverBase": float(p.mean() / y.mean()),
        }
    realised = panel.log_variance24[fold.test]
    ours, theirs = (qlike(t.log_variance, realised, QLIKE_CAP) for t in (trial, reference))
    result["qlike"] = 100.0 * (1.0 - ours / theirs)
    return result


def line(name: str, results: list[dict]) -> str:
    cells = []
    for result in results:
        falls = " ".join("{brier:+5.1f}/{log:+5.1f}/{prAuc:.3f}".format(**result[str(fall)]) for fall in JUDGED)
        means = "/".join(f"{result[str(fall)]['meanOverBase']:.2f}" for fall in JUDGED)
        cells.append(f"{falls} m {means} q {result['qlike']:+.1f}")
    overall = np.mean([result[str(fall)][key] for result in results for fall in JUDGED for key in ("brier", "log")])
    return f"{name:34s} {' | '.join(cells)} | mean {overall:+.2f}"


def median(trials: list[Trial]) -> Trial:
    middle = lambda field: np.median([getattr(trial, field) for trial in trials], axis=0)
    return Trial(middle("probability"), middle("log_variance"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--dataset", type=Path, required=True)
    parser.add_argument("--out", type=Path, required=True, help="the same as JSON")
    parser.add_argument("--challengers", action="store_true", help="also what breakwater/challengers.py lists")
    parser.add_argument("--candidates", action="store_true", help="also the trials of breakwater/candidates.py")
    parser.add_argument("--only", nargs="*", help="these alone")
    options = parser.parse_args()
    torch.set_num_threads(1)
    panel = panels.load(options.dataset)
    parts = folds(panel)
    reference = [run_prior(panel, REFERENCE, fold) for fold in parts]
    table: dict[str, list[dict]] = {}

    def add(name: str, trials: list[Trial]) -> None:
        table[name] = [judge(panel, fold, t, r) for fold, t, r in zip(parts, trials, reference)]
        print(line(name, table[name]), flush=True)

    for spec in PRIORS:
        add(spec["id"], [run_prior(panel, spec, fold) for fold in parts])
    members: list[list[Trial]] = []
    for i, spec in enumerate(MEMBERS + (CHALLENGERS if options.challengers else [])):
        if options.only and spec["id"] not in options.only:
            continue
        trials = [run(panel, spec, fold, i) for fold in parts]
        add(spec["id"], trials)
        if spec in MEMBERS:
            members.append(trials)
    if len(members) > 2:
        add("committee (median)", [median(list(trials)) for trials in zip(*members)])
    for name, spec in TRIALS.items() if options.candidates else ():
        if not options.only or name in options.only:
            add(name, [run(panel, spec, fold, 0) for fold in parts])
    options.out.parent.mkdir(parents=True, exist_ok=True)
    options.out.write_text(json.dumps({"folds": [[fold.start, fold.end] for fold in parts], "table": table}, indent=1) + "\n")


if __name__ == "__main__":
    main()
