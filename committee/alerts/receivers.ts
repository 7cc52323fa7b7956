import { id } from "ethers";
import type { Hex } from "../lib/hex.ts";

export const FORMS = ["json", "slack", "discord", "telegram", "pagerduty", "alertmanager"] as const;

export type Form = (typeof FORMS)[number];

/** What the form `json` posts, with all else that the event says. */
export interface Fields {
  readonly event: string;
  readonly text: string;
  readonly node: string;
  readonly chainId: number;
  readonly pool?: Hex;
  readonly asset?: Hex;
  readonly rule?: string;
  /** Of an alert about a restriction: the switch or the parameter. */
  readonly restriction?: string;
  /** Of an alert about an emergency order that waits for operators: its id. */
  readonly order?: Hex;
  /** Of an alert about a health check. */
  readonly check?: string;
  /** Of an alert about a proposal: its market id, whether it needs a person, and its page in the web app. */
  readonly proposal?: Hex;
  readonly isUrgent?: boolean;
  readonly link?: string;
  readonly governor?: Hex;
  readonly proposalId?: string;
}

export interface Alert {
  readonly fields: Fields;
  /** When the node raised it, in ISO 8601: it may arrive much later. */
  readonly raisedAt: string;
}

export interface Receiver {
  readonly form: Form;
  readonly url: string;
}

export const TEST_EVENT = "tripwire.test";

/** The paths by which receivers are known, on any host: a proxy keeps them. */
const PATHS: Readonly<Record<Exclude<Form, "json">, RegExp>> = {
  slack: /^\/services\/T\w*\/B\w*\/[^/]+\/?$/,
  discord: /\/api(\/v\d+)?\/webhooks\/\d+\/[^/]+(\/slack)?\/?$/,
  telegram: /\/bot[^/]+\/sendMessage\/?$/i,
  pagerduty: /\/v2\/enqueue\/?$/,
  alertmanager: /\/api\/v2\/alerts\/?$/,
};

export function receiverOf(url: string, named?: Form): Receiver {
  const { pathname } = new URL(url);
  return {
    url,
    form: named ?? FORMS.find((form) => form !== "json" && PATHS[form].test(pathname)) ?? "json",
  };
}

/** What its URL lacks, as the end of a sentence about it; null where nothing. */
export function lackOf({ form, url }: Receiver): string | null {
  const lacks = (name: string) => (new URL(url).searchParams.get(name) ?? "") === "";
  if (form === "telegram" && lacks("chat_id")) return "names no chat of Telegram: end it with ?chat_id=CHAT";
  if (form === "pagerduty" && lacks("routing_key"))
    return "names no integration key of PagerDuty: end it with ?routing_key=KEY";
  return null;
}

/**
 * The same for all alerts about one trip, blindness, restriction, order or failing check, from its beginning to its end. Each alert about
 * a proposal is a subject of its own, because a pager calls only once for a subject.
 */
export const subjectOf = ({
  chainId,
  pool,
  asset,
  rule,
  restriction,
  check,
  order,
  proposal,
  text,
}: Fields): Hex =>
  id(
    [chainId, pool, asset, rule ?? restriction ?? check ?? order ?? (proposal && `${proposal} ${text}`)].join(
      " ",
    ),
  ) as Hex;

const ENDS: readonly string[] = [
  "tripwire.cleared",
  "tripwire.sighted",
  "bound.ended",
  "hold.ended",
  "restriction.ended",
  "check.recovered",
  "order.ended",
];

export const isEnd = ({ event }: Fields): boolean => ENDS.includes(event);

/** Where an alert is posted to, and as what. */
export function requestOf({ form, url }: Receiver, alert: Alert): { url: URL; body: unknown } {
  const target = new URL(url);
  return { url: target, body: BODIES[form](alert, target) };
}

/** Each may change the URL. Anybody can name a token, so no chat may take a text for a mention or for markup. */
const BODIES: Readonly<Record<Form, (alert: Alert, url: URL) => unknown>> = {
  json: ({ fields }) => fields,
  // docs.slack.dev/messaging/formatting-message-text. Slack itself cuts a text at 40,000 characters.
  slack: (alert) => ({
    text: `${escapeForSlack(lineOf(alert))}${formatLink(alert, (link) => `<${escapeForSlack(link)}>`)}`,
    mrkdwn: false,
    parse: "none",
  }),
  // discord/discord-api-docs, "Execute Webhook". Without `wait` a message that is not saved brings no error.
  discord: (alert, url) => {
    url.pathname = url.pathname.replace(/\/slack\/?$/, "");
    url.searchParams.set("wait", "true");
    const link = formatLink(alert, (page) => `<${page}>`);
    const code = cut(lineOf(alert).replaceAll("`", "'"), 2_000 - 8 - link.length);
    return { content: `\`\`\`\n${code}\n\`\`\`${link}`, allowed_mentions: { parse: [] } };
  },
  // core.telegram.org/bots/api#sendmessage
  telegram: (alert, url) => {
    const link = formatLink(alert, (page) => page);
    const text = cut(lineOf(alert), 4_096 - link.length);
    return {
      chat_id: take(url, "chat_id"),
      text: `${text}${link}`,
      entities: [{ type: "pre", offset: 0, length: text.length }],
    };
  },
  // PagerDuty/developer-docs, Events API v2. The key has the node, so that none resolves what another still sees.
  pagerduty: ({ fields, raisedAt }, url) => ({
    routing_key: take(url, "routing_key"),
    event_action: isEnd(fields) ? "resolve" : "trigger",
    dedup_key: id(`${fields.node} ${subjectOf(fields)}`),
    payload: {
      summary: cut(fields.text, 1_024),
      source: fields.node,
      severity: isUrgent(fields) ? "critical" : "warning",
      timestamp: raisedAt,
      custom_details: fields,
    },
    ...(fields.link !== undefined && { links: [{ href: fields.link, text: "The proposal" }] }),
  }),
  // prometheus/alertmanager, docs/alerts_api.md. Labels are an alert's identity, so none changes while it lasts.
  alertmanager: (alert) => {
    const { text, node, chainId, pool, asset, rule, restriction, check, order, proposal, link } =
      alert.fields;
    const name = nameOf(alert.fields);
    const severity = isUrgent(alert.fields) ? "page" : "ticket";
    const labels = {
      alertname: `Breakwater${name}`,
      severity,
      node,
      chain: String(chainId),
      pool,
      asset,
      rule,
      restriction,
      check,
      order,
      ...(proposal !== undefined && { proposal, subject: subjectOf(alert.fields) }),
    };
    return [{ labels, annotations: { summary: text }, generatorURL: link, ...spanOf(alert) }];
  },
};

/** As in committee/operations/alerts.yml. */
function nameOf({ event, asset, rule, restriction, check, order, proposal }: Fields): string {
  if (event === TEST_EVENT) return "Test";
  if (proposal !== undefined) return "Proposal";
  if (check !== undefined) return "CannotAct";
  if (order !== undefined) return "OrderWaiting";
  if (restriction !== undefined) return "Restricted";
  if (rule !== undefined) return rule.startsWith("unread:") ? "RuleUnread" : "TripwireTripped";
  return asset === undefined ? "TripwiresBlind" : "AssetBlind";
}

const isUrgent = (fields: Fields): boolean => fields.isUrgent ?? nameOf(fields) !== "AssetBlind";

const MINUTE_MS = 60_000;
/** So long an alert outlives a node that has died: silence must not pass for an all-clear. */
const FIRING_MS = 30 * 24 * 60 * MINUTE_MS;

function spanOf({ fields, raisedAt }: Alert): { startsAt: string; endsAt: string } {
  const fromNow = (ms: number) => new Date(Date.now() + ms).toISOString();
  // Alertmanager passes over an end that its own clock has not reached, and keeps the later one.
  if (isEnd(fields)) return { startsAt: fromNow(-MINUTE_MS), endsAt: fromNow(-MINUTE_MS) };
  // No later alert ends one about a proposal.
  if (fields.proposal !== undefined) return { startsAt: raisedAt, endsAt: fromNow(60 * MINUTE_MS) };
  return { startsAt: raisedAt, endsAt: fromNow(fields.event === TEST_EVENT ? 5 * MINUTE_MS : FIRING_MS) };
}

const lineOf = ({ fields: { node, chainId, text }, raisedAt }: Alert): string =>
  `${node}, chain ${chainId}, ${raisedAt.slice(0, 19).replace("T", " ")} UTC: ${text}`;

/** The link is the operator's, so it alone stands outside the plain text, on a line of its own. */
const formatLink = ({ fields: { link } }: Alert, mark: (link: string) => string): string =>
  link === undefined ? "" : `\n${mark(link)}`;

const escapeForSlack = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");

/** Never between the two halves of a character. */
const cut = (text: string, most: number): string =>
  text.length <= most ? text : `${text.slice(0, most - 1).replace(/[\uD800-\uDBFF]$/, "")}…`;

function take(url: URL, name: string): string | null {
  const value = url.searchParams.get(name);
  url.searchParams.delete(name);
  return value;
}
