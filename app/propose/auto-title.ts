interface Titled {
  readonly title: string;
  readonly titledBy?: string | undefined;
}

const dropAmounts = (line: string): string => line.replaceAll(/\s[\d.,\s]*/g, " ");

/** An automatic title goes with its line. It names no amount, so it outlasts a change of one. */
export function changeLines(
  { titledBy }: Titled,
  lines: readonly string[],
): Partial<Titled> & { readonly lines: readonly string[] } {
  const isStale =
    titledBy !== undefined && !lines.some((line) => dropAmounts(line) === dropAmounts(titledBy));

  return isStale ? { lines, title: "", titledBy: undefined } : { lines };
}
