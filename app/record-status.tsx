import type { CommitteeStatus } from "../committee/page/status/types.ts";
import { describeVerdict, listSections } from "../committee/page/status/words.ts";
import { useRoute } from "./feeds.ts";

/** What `breakwater status` shows. */
export function WholeCommittee() {
  const { answer: status, trouble } = useRoute<CommitteeStatus>("/api/status");
  if (trouble !== null) return <p class="doubt">{trouble}</p>;
  if (status === null) return <p>This node is reading the chain.</p>;

  return (
    <>
      <p class={status.problems.length > 0 ? "doubt" : undefined}>
        <b>{describeVerdict(status)}</b>
      </p>
      {listSections(status).map(({ title, lines }) => (
        <div key={title} class="status-lines">
          <h3>{title}</h3>
          <ul>
            {lines.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </div>
      ))}
    </>
  );
}
