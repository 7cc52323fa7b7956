#!/usr/bin/env bash
# The quick checks of the training, which need no data, and ruff and mypy on Python files that are newer than those two.
set -euo pipefail
cd "$(dirname "$0")/../../.."

venv=.breakwater/ci/venv
wanted="$(cat research/training/requirements.txt scripts/tools/ci/requirements.txt)"
if [ ! -f $venv/installed.txt ] || [ "$(cat $venv/installed.txt)" != "$wanted" ]; then
  echo "Installing the training's Python packages into $venv."
  python3.11 -m venv $venv
  $venv/bin/pip install --quiet --disable-pip-version-check --no-cache-dir --no-compile \
    -r research/training/requirements.txt -r scripts/tools/ci/requirements.txt
  echo "$wanted" > $venv/installed.txt
fi

export OMP_NUM_THREADS=1 OPENBLAS_NUM_THREADS=1 PYTHONPATH=research/training
$venv/bin/python test/research/training/check_vector.py --vector test/vectors/features.json
$venv/bin/python test/research/training/check_baselines.py

new="$(git ls-files --cached --others --exclude-standard '*.py' | grep -vxFf scripts/tools/ci/older-python.txt || true)"
if [ -z "$new" ]; then
  echo "No Python file is new: ruff and mypy have nothing to check."
  exit 0
fi
xargs $venv/bin/ruff check --no-cache --line-length 120 --extend-select ANN,B <<< "$new"
MYPYPATH=research/training xargs $venv/bin/mypy --cache-dir .breakwater/ci/mypy --disallow-untyped-defs \
  --ignore-missing-imports --follow-imports silent <<< "$new"
