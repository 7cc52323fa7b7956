// What an operator tells the DAO of a member, and what the DAO's record tells the others. Nothing in it is secret.
import { z } from "zod";
import { address, hex, socket } from "./schema.ts";

const hash = hex(32, "a hash");

/** How the other members know and reach a node, and from where it pays. */
export const contactSchema = z.strictObject({
  address: socket,
  publicKey: hex(32, "an ed25519 public key"),
  gas: address,
});

export type Contact = z.infer<typeof contactSchema>;

/** What the registry holds of a model. */
export const registeredModelSchema = z.strictObject({
  modelHash: hash,
  schemaHash: hash,
  cardUri: z.string(),
});

export const memberFileSchema = z.strictObject({
  signer: address,
  ...contactSchema.shape,
  operator: address.optional(),
  model: z.union([z.string().min(1), registeredModelSchema]).optional(),
});

export type MemberFile = z.infer<typeof memberFileSchema>;

/** The key `seats` of a deployment.json: the committee that the DAO has planned, which may not be in force yet. */
export const seatsSchema = z.array(
  z.object({ signer: address, modelHash: hash, node: contactSchema.optional() }),
);

export type RecordedSeat = z.infer<typeof seatsSchema>[number];
