import { useState } from "preact/hooks";
import { Text } from "./fields.tsx";

interface Props {
  readonly lines: readonly string[];
  /** By address or id. */
  readonly names: Readonly<Record<string, string>>;
  readonly onChange: (lines: readonly string[]) => void;
}

/** The proposal's changes. One that holds the address of something known is shown with its name, until it is edited. */
export function Lines({ lines, names, onChange }: Props) {
  const [edited, setEdited] = useState<number | null>(null);
  if (lines.length === 0) return null;

  const drawLine = (line: string, place: number) => {
    const named = line.replaceAll(/0x[\da-f]+/gi, (hex) => {
      const name = names[hex.toLowerCase()];

      return name === undefined ? hex : `“${name}”`;
    });

    return named === line || place === edited ? (
      <Text
        name={`Change ${place + 1}`}
        rows={Math.ceil(line.length / 22)}
        value={line}
        onChange={(value) => {
          setEdited(place);
          onChange(lines.with(place, value.replaceAll("\n", " ")));
        }}
      />
    ) : (
      <p class="named">
        {named}{" "}
        <button
          type="button"
          class="quiet"
          aria-label={`Edit change ${place + 1}`}
          onClick={() => {
            setEdited(place);
          }}
        >
          Edit
        </button>
      </p>
    );
  };

  return (
    <ol class="changes">
      {lines.map((line, place) => (
        <li key={place} class="field">
          {drawLine(line, place)}
          <button
            type="button"
            class="quiet"
            aria-label={`Remove change ${place + 1}`}
            onClick={() => {
              setEdited(null);
              onChange(lines.toSpliced(place, 1));
            }}
          >
            Remove
          </button>
        </li>
      ))}
    </ol>
  );
}
