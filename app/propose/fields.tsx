interface FieldProps {
  readonly name: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export type Options = readonly (readonly [value: string, name: string])[];

export const Pick = ({ name, value, options, onChange }: FieldProps & { readonly options: Options }) => (
  <label>
    {name}
    <select
      value={value}
      onChange={(event) => {
        onChange(event.currentTarget.value);
      }}
    >
      {options.map(([key, text]) => (
        <option key={key} value={key}>
          {text}
        </option>
      ))}
    </select>
  </label>
);

interface TextProps extends FieldProps {
  /** Without it, the text is one line. */
  readonly rows?: number;
  readonly isAmount?: boolean;
}

export function Text({ name, value, rows, isAmount = false, onChange }: TextProps) {
  const onInput = (event: { readonly currentTarget: { readonly value: string } }): void => {
    onChange(event.currentTarget.value);
  };

  return (
    <label>
      {name}
      {rows === undefined ? (
        <input value={value} inputMode={isAmount ? "decimal" : "text"} autocomplete="off" onInput={onInput} />
      ) : (
        <textarea value={value} rows={Math.max(1, rows)} onInput={onInput} />
      )}
    </label>
  );
}
