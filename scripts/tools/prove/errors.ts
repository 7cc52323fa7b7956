/** A check that failed, or that cannot run, in sentences; the command prints them and ends with exit code 1. */
export class ProveError extends Error {
  readonly code = "PROVE";
}
