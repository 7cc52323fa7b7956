"""One folder per baseline: model.onnx and manifest.json, and the parity of ONNX Runtime with the fitted module."""

import hashlib
from pathlib import Path

import numpy as np
import torch

from ..export import OUTPUTS, PARITY_WINDOWS, ExportError, export_onnx, parity, write_json
from ..fit import SEED
from ..folds import EMBARGO_HOURS, TRAIN_END
from ..panel import GRID_BPS, HORIZON_HOURS, HOUR, Panel
from .forecaster import Fitted, Forecaster
from .registry import Baseline
from .sample import SPAN_HOURS, Sample

MAX_BYTES = 1_000_000


def check(baseline: Baseline, module: Forecaster, panel: Panel, path: Path) -> float:
    """The parity on windows of any date; refuses probabilities that are out of order too."""
    usable = np.flatnonzero(panel.usable(SPAN_HOURS))
    rows = np.random.default_rng(1).choice(usable, PARITY_WINDOWS, replace=False)
    (near, far, _), worst = parity(module, path, panel.windows(rows, baseline.steps, baseline.stride), OUTPUTS)
    if np.any(np.diff(near, axis=1) > 0) or np.any(np.diff(far, axis=1) > 0) or np.any(far < near):
        raise ExportError(f"{baseline.id}: its probabilities rise with the fall, or fall with the horizon.")
    return worst


def manifest(baseline: Baseline, fitted: Fitted, sample: Sample, years: list[dict], path: Path) -> dict:
    panel = sample.panel
    return {
        "schemaVersion": 1,
        "kind": "baseline",
        "id": baseline.id,
        "title": baseline.title,
        "file": path.name,
        "sha256": "0x" + hashlib.sha256(path.read_bytes()).hexdigest(),
        "architecture": baseline.architecture,
        "source": baseline.source,
        "parameters": fitted.parameters,
        "featureSchema": panel.schema_hash,
        "steps": baseline.steps,
        "strideHours": baseline.stride,
        "horizonSeconds": HORIZON_HOURS * HOUR,
        "gridBps": list(GRID_BPS),
        "input": {"name": "window", "dims": ["batch", baseline.steps, len(panel.names)]},
        "output": {"name": "probability", "dims": ["batch", len(GRID_BPS)]},
        "trained": {
            "range": {"from": "2018-01-01", "to": TRAIN_END},
            "embargoHours": EMBARGO_HOURS,
            "assets": panel.assets,
            "datasetSha256": panel.sha256,
            "seed": SEED,
            "torch": torch.__version__,
            "fitted": fitted.notes,
        },
        "trainingBase": [round(float(v), 8) for v in sample.events24.mean(axis=0)],
        "walkForward": years,
    }


def vector_outputs(baseline: Baseline, module: Forecaster, vector: dict) -> dict[str, list[float]]:
    """What torch gives for the newest window of the synthetic vector, by output."""
    rows = np.array(vector["rows"], dtype=np.float32)
    steps = len(rows) - 1 + np.arange(-(baseline.steps - 1), 1) * baseline.stride
    with torch.no_grad():
        outputs = module(torch.from_numpy(rows[steps][None]))
    return {name: [round(float(v), 9) for v in output[0]] for name, output in zip(OUTPUTS, outputs)}


def ship(baseline: Baseline, fitted: Fitted, sample: Sample, years: list[dict], out: Path) -> tuple[dict, float]:
    """Writes the folder of a fitted baseline; returns its manifest and the parity."""
    folder = out / baseline.id
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / "model.onnx"
    opsets = {"ai.onnx.ml": 3} if fitted.module.has_trees else None
    export_onnx(
        fitted.module, baseline.steps, len(sample.panel.names), path, custom_opsets=opsets, largest=MAX_BYTES
    )
    worst = check(baseline, fitted.module, sample.panel, path)
    written = manifest(baseline, fitted, sample, years, path)
    write_json(folder / "manifest.json", written)
    return written, worst
