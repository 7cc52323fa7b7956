import * as crypto from "node:crypto";
import type { KeyObject } from "node:crypto";
import { BreakwaterError } from "../../lib/errors.ts";
import { fromHex, isHex, toHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { importPublicKey, publicKeyOf } from "../../lib/keys/keystore.ts";

/** A peer is not who it says it is, or a payload cannot be carried. */
export class NetworkError extends BreakwaterError<
  "HANDSHAKE_REFUSED" | "FRAME_INVALID" | "PAYLOAD_TOO_LARGE"
> {}

/** What no signature may be taken out of. */
interface HandshakeContext {
  readonly chainId: number;
  readonly oracle: Hex;
  readonly dialer: number;
  readonly acceptor: number;
}

const PROTOCOL = "breakwater-mesh-1";

/**
 * Mutual authentication after SIGMA (Krawczyk, CRYPTO 2003): both sides sign the transcript of an ephemeral X25519
 * exchange with their ed25519 keys, and the session's keys come out of it. The transcript names protocol, chain,
 * oracle, roles and members, so that no signature serves twice or elsewhere.
 *
 * Begins one side of it: `publicKey` is for the peer, `meet` takes the peer's.
 */
export function beginHandshake(role: "dialer" | "acceptor", context: HandshakeContext, identity: KeyObject) {
  const { privateKey } = crypto.generateKeyPairSync("x25519");
  const publicKey = publicKeyOf(privateKey);
  const other = role === "dialer" ? "acceptor" : "dialer";
  const meet = (theirs: Hex) => {
    const { chainId, oracle, dialer, acceptor } = context;
    const keys = role === "dialer" ? [publicKey, theirs] : [theirs, publicKey];
    const transcript = [PROTOCOL, chainId, oracle, dialer, acceptor, ...keys].join("|");
    const signedBy = (signer: string) => Buffer.from(`${signer}|${transcript}`);
    return {
      proof: toHex(crypto.sign(null, signedBy(role), identity)),
      isProvenBy: (peer: KeyObject, proof: unknown): boolean =>
        isHex(proof, 64) && crypto.verify(null, signedBy(other), peer, fromHex(proof)),
      /** One key for each direction. */
      openFrames: (): Frames => {
        const secret = crypto.diffieHellman({ privateKey, publicKey: importPublicKey(theirs, "X25519") });
        const salt = crypto.createHash("sha256").update(transcript).digest();
        const derive = (info: string) => Buffer.from(crypto.hkdfSync("sha256", secret, salt, info, 32));
        return createFrames({ send: derive(`${role} to ${other}`), receive: derive(`${other} to ${role}`) });
      },
    };
  };
  return { publicKey, meet };
}

const TAG_BYTES = 16;

export interface Frames {
  seal(payload: string): Buffer;
  /** Throws NetworkError FRAME_INVALID for a frame of another session, out of order, repeated or changed. */
  open(frame: Buffer): string;
}

/** AES-256-GCM with the frame's number as the nonce. */
export function createFrames(keys: { readonly send: Buffer; readonly receive: Buffer }): Frames {
  const [sendKey, receiveKey] = [crypto.createSecretKey(keys.send), crypto.createSecretKey(keys.receive)];
  let [sent, received] = [0n, 0n];
  return {
    seal(payload) {
      const cipher = crypto.createCipheriv("aes-256-gcm", sendKey, nonce(sent++));
      return Buffer.concat([cipher.update(payload, "utf8"), cipher.final(), cipher.getAuthTag()]);
    },
    open(frame) {
      try {
        const authTagLength = TAG_BYTES;
        const cipher = crypto.createDecipheriv("aes-256-gcm", receiveKey, nonce(received++), {
          authTagLength,
        });
        cipher.setAuthTag(frame.subarray(-TAG_BYTES));
        return cipher.update(frame.subarray(0, -TAG_BYTES), undefined, "utf8") + cipher.final("utf8");
      } catch (error) {
        throw new NetworkError("FRAME_INVALID", "A frame does not belong to this session.", {}, error);
      }
    },
  };
}

function nonce(count: bigint): Buffer {
  const bytes = Buffer.alloc(12);
  bytes.writeBigUInt64BE(count, 4);
  return bytes;
}
