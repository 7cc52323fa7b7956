"""One folder per member or challenger: model.onnx and manifest.json."""

import hashlib
import json
import os
import warnings
from pathlib import Path

import numpy as np
import onnx
import onnxruntime
import torch

from .fit import SEED
from .folds import CALIBRATION_EVERY, CRISES, EMBARGO_HOURS, TRAIN_END, between, calibration_months, split
from .nets import RiskNet
from .panel import GRID_BPS, HORIZON_HOURS, HOUR, Panel

PARITY_WINDOWS, PARITY_TOLERANCE = 3_000, 1e-5
OOD_QUANTILE = 0.995
OOD_RIDGE = 0.02
REPEATED = 4
OUTPUTS = ("probability", "probability72", "logvol")


class ExportError(SystemExit):
    """An exported file that must not be shipped."""


def export_onnx(
    module: torch.nn.Module, steps: int, features: int, path: Path, outputs: tuple[str, ...] = OUTPUTS,
    custom_opsets: dict[str, int] | None = None, largest: int | None = None,
) -> None:
    """
    Opset 17, native LSTM operator, free batch: traced with a batch of two, because one would freeze it. Moved into place
    whole; refuses a file of more than `largest` bytes.
    """
    example = torch.zeros(2, steps, features)
    partial = path.with_suffix(".partial")
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        torch.onnx.export(
            module.eval(), (example,), str(partial), opset_version=17, dynamo=False, custom_opsets=custom_opsets,
            input_names=["window"], output_names=list(outputs),
            dynamic_axes={name: {0: "batch"} for name in ("window", *outputs)},
        )
    onnx.checker.check_model(str(partial), full_check=True)
    size = partial.stat().st_size
    if largest is not None and size > largest:
        raise ExportError(f"{path} would have {size} bytes, at most {largest} may ship: fit a smaller model.")
    os.replace(partial, path)


def parity(module: torch.nn.Module, path: Path, windows: np.ndarray, outputs: tuple[str, ...]) -> tuple[list[np.ndarray], float]:
    """What ONNX Runtime gives for the windows, and its largest difference from the module; refuses beyond 1e-5."""
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    session = onnxruntime.InferenceSession(str(path), options, providers=["CPUExecutionProvider"])
    found = session.run(list(outputs), {"window": windows})
    with torch.no_grad():
        expected = [output.numpy() for output in module(torch.from_numpy(windows))]
    worst = max(float(np.max(np.abs(a - b))) for a, b in zip(expected, found))
    if not worst <= PARITY_TOLERANCE:
        raise ExportError(f"{path}: ONNX Runtime differs from the fitted module by {worst:.1e}, at most {PARITY_TOLERANCE} may.")
    return found, worst


def familiarity(x: np.ndarray) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Mean, scale and ridged precision of rows in standardised inputs."""
    mean, scale = x.mean(axis=0), x.std(axis=0)
    z = (x - mean) / scale
    return mean, scale, np.linalg.inv(np.cov(z.T) + OOD_RIDGE * np.eye(z.shape[1]))


def distances(x: np.ndarray, mean: np.ndarray, scale: np.ndarray, precision: np.ndarray) -> np.ndarray:
    """Squared Mahalanobis distances, as committee/scoring/inference/manifest.ts computes them."""
    z = (x - mean) / scale
    return np.einsum("ni,ij,nj->n", z, precision, z)


def held_back_distances(panel: Panel, rows: np.ndarray) -> np.ndarray:
    """
    Distance of every row from the rows of other months: each seventh of the months is measured by a fit on the rest, an
    embargo apart. A member's own ten held-back months are too few: their 99.5 % quantile went from 65 to 129 over seven
    members, with one storm inside or outside of them.
    """
    x = panel.features[rows, 1:].astype(np.float64)
    found = []
    for fold in range(CALIBRATION_EVERY):
        inside, near = np.zeros(len(rows), dtype=bool), np.zeros(len(rows), dtype=bool)
        for month in calibration_months(fold):
            inside |= between(panel, *month)[rows]
            near |= between(panel, *month, EMBARGO_HOURS)[rows]
        if inside.any():
            found.append(distances(x[inside], *familiarity(x[~near])))
    return np.concatenate(found)


def out_of_distribution(panel: Panel, rows: np.ndarray) -> dict:
    x = panel.features[rows, 1:].astype(np.float64)
    mean, scale, precision = familiarity(x)
    threshold = float(np.quantile(held_back_distances(panel, rows), OOD_QUANTILE))
    return {
        "mean": mean.round(7).tolist(), "scale": scale.round(7).tolist(), "precision": precision.round(6).tolist(),
        "threshold": round(threshold, 3), "quantile": OOD_QUANTILE,
    }


def calm_row(panel: Panel, rows: np.ndarray) -> list[float]:
    """Median of the training hours in the calmer third by the volatility of the day, without a move beyond one sigma."""
    x = panel.features[rows]
    at = lambda name: x[:, panel.names.index(name)]
    day = at("logVol720") + at("volRatio168") + at("volRatio24")
    calm = (day <= np.quantile(day, 1 / 3)) & (np.abs(at("return24")) < 1)
    return [float(np.float32(value)) for value in np.median(x[calm], axis=0)]


def architecture(net: RiskNet, spec: dict) -> str:
    prior = f"bounded corrections to a {spec['prior']} prior on {net.prior.columns.width} inputs"
    if spec.get("network") == "cnn":
        return f"cnn, three gramian angular fields of {spec['steps']} x {spec['steps']}, {spec['units']} channels x 2, {prior}"
    if spec.get("network") == "transformer":
        return f"transformer, {2 * spec['steps']} tokens, {spec['heads']} heads, {spec['units']} units x {spec['layers']}, {prior}"
    if spec.get("gaf"):
        beside = f" beside an lstm, {spec['units']} units," if spec.get("beside_lstm") else ","
        return f"cnn on two gramian angular fields{beside} {spec['inputs']} inputs, {prior}"
    kinds = f"{'conv + ' if spec.get('convolution') else ''}lstm, {spec['inputs']} inputs, {spec['pooling']} pooling"
    return f"{kinds}, {spec['units']} units x 1, {prior}"


def facts(panel: Panel, net: RiskNet, spec: dict, kind: str, member: int, path: Path) -> dict:
    """What every fitted net says of itself; `member` is the number of the one whose dates and seed it has."""
    return {
        "schemaVersion": 1,
        "kind": kind,
        "id": spec["id"],
        "title": spec["title"],
        "file": path.name,
        "sha256": "0x" + hashlib.sha256(path.read_bytes()).hexdigest(),
        "architecture": architecture(net, spec),
        "parameters": sum(p.numel() for p in net.parameters()),
        "featureSchema": panel.schema_hash,
        "steps": spec["steps"],
        "strideHours": spec["stride"],
        "horizonSeconds": HORIZON_HOURS * HOUR,
        "gridBps": list(GRID_BPS),
        "input": {"name": "window", "dims": ["batch", spec["steps"], len(panel.names)]},
        "output": {"name": "probability", "dims": ["batch", len(GRID_BPS)]},
        "trained": {
            "range": {"from": "2018-01-01", "to": TRAIN_END},
            "withheld": [{"name": name, "from": CRISES[name][0], "to": CRISES[name][1]} for name in spec["withheld"]],
            "calibration": [{"from": start, "to": end} for start, end in calibration_months(member)],
            "embargoHours": EMBARGO_HOURS,
            "assets": panel.assets,
            "datasetSha256": panel.sha256,
            "seed": SEED + member,
            "torch": torch.__version__,
        },
    }


def manifest(panel: Panel, net: RiskNet, spec: dict, member: int, path: Path) -> dict:
    """A member's: with the calm row of its explanations and the bounds of what it knows."""
    mask, _ = split(panel, member, spec["withheld"])
    rows = np.flatnonzero(mask & panel.usable((spec["steps"] - 1) * spec["stride"]))
    rows = rows[panel.hour[rows] // HOUR % REPEATED == 0]
    return facts(panel, net, spec, "member", member, path) | {
        "baselineRow": calm_row(panel, rows),
        "outOfDistribution": out_of_distribution(panel, rows),
        "metrics": {},
    }


def challenger_manifest(panel: Panel, net: RiskNet, spec: dict, member: int, path: Path) -> dict:
    """No node loads it: no calm row, no bounds."""
    return facts(panel, net, spec, "challenger", member, path) | {"layout": "window"}


def write_json(path: Path, value: dict) -> None:
    partial = path.with_suffix(".partial")
    partial.write_text(json.dumps(value, indent=1, ensure_ascii=False) + "\n")
    os.replace(partial, path)
