import { z } from "zod";
import { text } from "../lib/schema.ts";
import { FORMS } from "./receivers.ts";

const WEBHOOK = "an http:// or https:// URL without a user name";
const isWebhook = (url: string): boolean => /^https?:\/\/[^/@]+(?:\/|$)/.test(url) && URL.canParse(url);

/** The section `alerts` of node.json, which a node without tripwires can have too. */
export const alertsSchema = z.strictObject({
  webhook: text(WEBHOOK).refine(isWebhook, `must be ${WEBHOOK}`),
  webhookForm: z.enum(FORMS, { error: `must be one of ${FORMS.join(", ")}` }).optional(),
});

type Webhook = z.infer<typeof alertsSchema>;

export interface WebhookConfig {
  readonly alerts?: Webhook | undefined;
  /** This section may name the webhook instead. */
  readonly tripwires?: { readonly [Key in keyof Webhook]?: Webhook[Key] | undefined } | undefined;
}

/** A node's one webhook, and the section of node.json that names it. */
export function findWebhook({ alerts, tripwires }: WebhookConfig) {
  const { webhook, webhookForm } = alerts ?? tripwires ?? {};
  return { webhook, webhookForm, section: alerts === undefined ? "tripwires" : "alerts" };
}
