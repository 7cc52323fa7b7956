import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { TimelineState } from "../../committee/page/timeline/types.ts";
import { useRoute } from "../feeds.ts";
import { Pick, Text } from "./fields.tsx";
import { KINDS } from "./kinds.ts";
import type { Addition, Fields, Offer } from "./kinds.ts";

interface Props extends Omit<Offer, "restrictions"> {
  readonly onAdd: (addition: Addition) => void;
}

export const AddChange = (props: Props) =>
  props.pool === undefined ? <Kinds {...props} restrictions={[]} /> : <KindsWithPool {...props} />;

function KindsWithPool(props: Props) {
  const { answer } = useRoute<TimelineState>("/api/timeline?limit=1");

  return <Kinds {...props} restrictions={answer?.completeSince == null ? null : answer.restrictions} />;
}

function Kinds({ onAdd, ...offer }: Props & Offer) {
  const [values, setValues] = useState<Readonly<Record<string, string>>>({});
  const drawn: VNode[] = [];
  const typed: string[] = [];

  const setter = (name: string) => (value: string) => {
    setValues({ ...values, [name]: value });
  };
  const fields: Fields = {
    pick(name, options) {
      const [value = ""] = options.find(([key]) => key === values[name]) ?? options[0] ?? [];
      drawn.push(<Pick key={name} name={name} value={value} options={options} onChange={setter(name)} />);
      return value;
    },
    type(name, isAmount = false) {
      const value = values[name] ?? "";
      drawn.push(<Text key={name} name={name} value={value} isAmount={isAmount} onChange={setter(name)} />);
      typed.push(value.trim());
      return value.trim();
    },
  };

  const kind = fields.pick(
    "Kind of change",
    Object.keys(KINDS).map((name) => [name, name]),
  );
  const addition = KINDS[kind]?.(offer, fields) ?? "";

  const add = (event: Event): void => {
    event.preventDefault();
    if (typeof addition === "string" || typed.includes("")) return;

    onAdd(addition);
    setValues({ "Kind of change": kind });
  };

  return (
    <form class="add-change" onSubmit={add}>
      {drawn}
      {typeof addition === "string" ? (
        <p class="soft">{addition}</p>
      ) : (
        <button type="submit" class="quiet" disabled={typed.includes("")}>
          Add to the proposal
        </button>
      )}
    </form>
  );
}
