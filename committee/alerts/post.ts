import { z } from "zod";
import { withDeadline } from "../lib/clock.ts";
import type { Clock } from "../lib/clock.ts";
import { messageOf } from "../lib/errors.ts";
import { fetchThroughProxy } from "../lib/proxy.ts";
import { redact } from "../lib/secrets.ts";
import { requestOf } from "./receivers.ts";
import type { Alert, Form, Receiver } from "./receivers.ts";

export interface Answer {
  /** `refused`: this alert, for good. `busy`: any alert, for now. `doubtful`: one or the other. */
  readonly verdict: "taken" | "refused" | "busy" | "doubtful";
  /** What the receiver answered, a sentence without secrets. */
  readonly reason: string;
  /** How long the receiver asks to be left alone. */
  readonly waitMs?: number;
  /** Set if the receiver says that it has no such webhook. */
  readonly isNotFound?: true;
}

export const ANSWER_MS = 15_000;
const [MOST_READ, MOST_QUOTED] = [65_536, 200];

/** Discord says in `retry_after` how many seconds to wait. The other fields are Telegram's. */
const replySchema = z.object({
  retry_after: z.number().optional(),
  ok: z.boolean().optional(),
  error_code: z.number().optional(),
  parameters: z.object({ retry_after: z.number().optional() }).optional(),
});

type Reply = z.infer<typeof replySchema>;

/** Posts an alert once. Never rejects, and follows no redirect. */
export async function post(
  receiver: Receiver,
  alert: Alert,
  clock: Clock,
  stop: AbortSignal,
): Promise<Answer> {
  try {
    return await withDeadline(clock, ANSWER_MS, stop, async (signal) => {
      const { url, body } = requestOf(receiver, alert);
      const request = { method: "POST", headers: { "content-type": "application/json" }, signal };
      const response = await fetchThroughProxy(url, {
        ...request,
        body: JSON.stringify(body),
        redirect: "manual",
      });
      return answerOf(receiver.form, response);
    });
  } catch (error) {
    const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
    return { verdict: "busy", reason: `It did not answer: ${messageOf(cause) || messageOf(error)}` };
  }
}

async function answerOf(form: Form, response: Response): Promise<Answer> {
  const said = `It answered with the status ${response.status}`;
  if (response.ok && form !== "telegram") {
    await response.body?.cancel();
    return { verdict: "taken", reason: `${said}.` };
  }
  const text = await beginningOf(response);
  const reply = replyOf(text);
  if (response.ok && reply.ok === true) return { verdict: "taken", reason: `${said}.` };
  const quoted = redact(text)
    .slice(0, MOST_QUOTED)
    .replace(/\p{C}+/gu, " ")
    .trim();
  const waitMs = waitOf(response.headers, reply);
  return {
    verdict: waitMs > 0 ? "busy" : verdictOf(response.ok ? (reply.error_code ?? 0) : response.status),
    reason: quoted === "" ? `${said}.` : `${said}: ${quoted}`,
    ...(waitMs > 0 && { waitMs }),
    ...(response.status === 404 && { isNotFound: true }),
  };
}

function verdictOf(status: number): Answer["verdict"] {
  if ([400, 413, 422].includes(status)) return "refused";
  return status === 408 || status === 429 || status > 500 ? "busy" : "doubtful";
}

/** The longest that header or body ask for; 0 for none. A date counts from the receiver's own time (RFC 9110, 10.2.3). */
function waitOf(headers: Headers, reply: Reply): number {
  const asked = headers.get("retry-after") ?? "0";
  const now = Date.parse(headers.get("date") ?? "") || Date.now();
  const byHeader = Number.isNaN(Number(asked)) ? Date.parse(asked) - now : Number(asked) * 1_000;
  const byBody = (reply.retry_after ?? reply.parameters?.retry_after ?? 0) * 1_000;
  return Math.ceil(Math.max(byHeader || 0, byBody, 0));
}

async function beginningOf({ body }: Response): Promise<string> {
  let text = "";
  for await (const part of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += part;
    if (text.length >= MOST_READ) break;
  }
  return text;
}

function replyOf(text: string): Reply {
  try {
    return replySchema.parse(JSON.parse(text));
  } catch {
    return {};
  }
}
