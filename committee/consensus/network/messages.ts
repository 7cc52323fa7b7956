import { z } from "zod";
import type { Hex } from "../../lib/hex.ts";
import { toJson } from "../../lib/json.ts";

const hex = (pattern: RegExp) => z.string().regex(pattern) as unknown as z.ZodType<Hex>;
const word = hex(/^0x[0-9a-f]{64}$/);
/** Two bytes for each of at most 64 markets. */
const scores = hex(/^0x([0-9a-f]{4}){0,64}$/);
const member = z.int().min(0).max(30);
const uint64 = z
  .string()
  .regex(/^(0|[1-9][0-9]{0,19})$/)
  .transform(BigInt)
  .refine((value) => value < 1n << 64n);

const signedSchema = z.strictObject({
  member,
  observation: z.strictObject({
    configDigest: word,
    round: uint64,
    observedAt: uint64,
    blockNumber: uint64,
    blockHash: word,
    snapshotRoot: word,
    modelHash: word,
    explanationRoot: word,
    scores,
  }),
  r: word,
  vs: word,
});

/** That a member's commitment was there before the one who says so revealed. */
const seenSchema = z.strictObject({ member, commitment: word });
export type SeenCommitment = z.infer<typeof seenSchema>;

/** What members say to each other in a round. `seen` is empty when an observation is relayed. */
const messageSchema = z.discriminatedUnion("type", [
  z.strictObject({ type: z.literal("commit"), round: uint64, commitment: word }),
  z.strictObject({
    type: z.literal("reveal"),
    signed: signedSchema,
    seen: z.array(seenSchema).max(31).readonly(),
  }),
  z.strictObject({ type: z.literal("request"), round: uint64 }),
]);

type Message = z.infer<typeof messageSchema>;

export const encodeMessage = (message: Message): string => toJson(message);

/** Null for anything that is not exactly a message. */
export function decodeMessage(payload: string): Message | null {
  try {
    return messageSchema.parse(JSON.parse(payload));
  } catch {
    return null;
  }
}
