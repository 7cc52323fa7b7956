"""python members.py --dataset FOLDER --models FOLDER [--challengers | --candidates]: fits the members, their challengers or
the candidates, and writes model.onnx and manifest.json of each, and the windows and probabilities that the parity tests
compare ONNX Runtime with."""

import argparse
import json
from pathlib import Path

import numpy as np
import torch

from breakwater import panel as panels
from breakwater.candidates import CANDIDATES
from breakwater.challengers import CHALLENGERS, entries
from breakwater.export import PARITY_WINDOWS, challenger_manifest, export_onnx, manifest, write_json
from breakwater.fit import SEED, fit
from breakwater.members import MEMBERS
from breakwater.nets import RiskNet

MEMBERS_NOTE = "What torch gives for the newest window of features.json; written by research/training/members.py."
CHALLENGERS_NOTE = (
    "What torch gives for the windows of features.json that end at its three newest hours, the newest first; written by "
    "research/training/members.py."
)


def ask(net: RiskNet, windows: np.ndarray) -> np.ndarray:
    """[rows, steps, features] -> [rows, grid]"""
    with torch.no_grad():
        return net(torch.from_numpy(windows))[0].numpy()


def write_parity(panel: panels.Panel, net: RiskNet, spec: dict, folder: Path) -> None:
    usable = np.flatnonzero(panel.usable((spec["steps"] - 1) * spec["stride"]))
    rows = np.random.default_rng(1).choice(usable, PARITY_WINDOWS, replace=False)
    windows = panel.windows(rows, spec["steps"], spec["stride"])
    folder.mkdir(parents=True, exist_ok=True)
    for part, values in (("windows", windows), ("probability", ask(net, windows))):
        values.astype("<f4").tofile(folder / f"{spec['id']}.{part}.f32")


def vector_probabilities(net: RiskNet, spec: dict, vector: dict, hours: int) -> list[float]:
    """What torch gives for the windows of the synthetic vector that end at its last `hours` hours, the newest first."""
    rows = np.array(vector["rows"], dtype=np.float32)
    newest = len(rows) - 1 - np.arange(hours)
    steps = newest[:, None] + np.arange(-(spec["steps"] - 1), 1) * spec["stride"]
    return [round(float(p), 9) for p in ask(net, rows[steps]).ravel()]


def train(panel: panels.Panel, options: argparse.Namespace, vector: dict) -> dict:
    """Writes every folder; returns what torch gives for the synthetic vector, by id."""
    describe = challenger_manifest if options.challengers else manifest
    known = {}
    specs = CHALLENGERS if options.challengers else CANDIDATES if options.candidates else MEMBERS
    for member, spec in entries(specs):
        net = fit(panel, spec, member, SEED + member)
        folder = options.models / spec["id"]
        folder.mkdir(parents=True, exist_ok=True)
        export_onnx(net, spec["steps"], len(panel.names), folder / "model.onnx")
        card = describe(panel, net, spec, member, folder / "model.onnx")
        write_json(folder / "manifest.json", card)
        values = vector_probabilities(net, spec, vector, 3 if options.challengers else 1)
        known[spec["id"]] = {"sha256": card["sha256"], "values": values}
        write_parity(panel, net, spec, options.parity)
        print(f"{spec['id']}: {(folder / 'model.onnx').stat().st_size} bytes", flush=True)
    return known


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--dataset", type=Path, required=True)
    parser.add_argument("--models", type=Path, required=True, help="folder of the members, the challengers or the candidates")
    parser.add_argument("--parity", type=Path, required=True, help="folder for windows and what torch gives for them")
    parser.add_argument("--vectors", type=Path, required=True,
                        help="folder of features.json; probabilities.json goes there, or challengers.json or candidates.json")
    others = parser.add_mutually_exclusive_group()
    others.add_argument("--candidates", action="store_true", help="the CNN and the Transformer, in the members' place")
    others.add_argument("--challengers", action="store_true", help="what was tried against the members, in their place")
    options = parser.parse_args()
    torch.set_num_threads(1)
    panel = panels.load(options.dataset)
    vector = json.loads((options.vectors / "features.json").read_text())
    if vector["featureSchema"] != panel.schema_hash:
        raise SystemExit("The vector features.json bears another feature schema: run test/committee/scoring/features/vector.ts.")
    name, note = ("challengers", CHALLENGERS_NOTE) if options.challengers else ("probabilities", MEMBERS_NOTE)
    if options.candidates:
        name = "candidates"
    write_json(options.vectors / f"{name}.json", {"note": note, "probabilities": train(panel, options, vector)})


if __name__ == "__main__":
    main()
